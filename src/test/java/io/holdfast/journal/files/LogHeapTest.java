package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LogLines;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogHeapTest {
  @ParameterizedTest
  @CsvSource({"64, 1, 0", "192, 12, 0", "1024, 64, 0", "96, 12, 1", "192, 64, 1"})
  void theLogsFitIntoAQuarterOfTheHeapOrTheHostWarnsOnce(long mebibytes, int logs, int warnings) {
    try (LogLines lines = new LogLines(LogHeap.class).quiet()) {
      LogHeap heap = new LogHeap(mebibytes << 20);
      long cached = Stream.generate(heap::open).limit(logs).mapToLong(log -> 4 * log.segmentBytes()).sum();
      assertThat(lines.messages()).hasSize(warnings).allMatch(line -> line.contains("12 MiB for each partition"));
      assertThat(cached + 200 * heap.mostEntries() <= (mebibytes << 20) / 4).isEqualTo(warnings == 0);
    }
  }

  @Test
  void aBusyLogUsesWhatTheOthersLeaveAndIsTheOneToBeShortened() {
    LogHeap heap = new LogHeap(192 << 20);
    List<LogHeap.Account> logs = Stream.generate(heap::open).limit(12).toList();
    logs.get(0).setEntries(heap.mostEntries() / 2);
    assertThat(logs).noneMatch(LogHeap.Account::isDue);
    logs.subList(1, 12).forEach(log -> log.setEntries(heap.mostEntries() / 30));
    assertThat(logs).noneMatch(LogHeap.Account::isOverdue).filteredOn(LogHeap.Account::isDue)
        .containsExactly(logs.get(0));
    logs.subList(1, 12).forEach(LogHeap.Account::close);
    logs.get(1).setEntries(heap.mostEntries());
    assertThat(logs).noneMatch(LogHeap.Account::isDue);
  }
}

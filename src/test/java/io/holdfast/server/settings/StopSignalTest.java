package io.holdfast.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.link.StopTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing ends the process while its stop still has time. */
class StopSignalTest {
  @Test
  void theHaltWaitsForAsLongAsItsDelayGrows() throws Exception {
    Iterator<Long> delays = List.of(1L, 2L, 5L, 5L).iterator();
    CompletableFuture<Boolean> wasEarly = new CompletableFuture<>();

    StopSignal.runAfter(0, delays::next, () -> wasEarly.complete(delays.hasNext()));

    assertThat(wasEarly.get(30, TimeUnit.SECONDS)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"systemd/holdfast.service, TimeoutStopSec=",
      "kubernetes/holdfast.yaml, 'terminationGracePeriodSeconds: '"})
  void theExamplesWaitLongerThanTheLongestStop(String example, String key) throws IOException {
    String ofHost = Files.readString(Path.of("examples", example)).split("kind: Deployment")[0];
    Matcher seconds = Pattern.compile(key + "(\\d+)").matcher(ofHost);

    assertThat(seconds.find()).isTrue();
    assertThat(1_000 * Long.parseLong(seconds.group(1))).isGreaterThan(StopTime.LONGEST_MS + 2_000);
  }
}

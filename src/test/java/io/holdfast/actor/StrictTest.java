package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.model.TypeModel;
import io.holdfast.schema.Warnings;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What would be lost is refused. {@link StatesComeBackTest} has more checks. */
class StrictTest {
  public record Day(Object day) {
  }

  @StateVersion(1)
  public static class Diary implements StateForm<Day> {
    private Object day;

    public boolean note() {
      boolean isKnown = day == DayOfWeek.MONDAY;
      day = DayOfWeek.MONDAY;
      return isKnown;
    }

    @Override
    public Day state() {
      return new Day(day);
    }

    @Override
    public void restore(Day state) {
      day = state.day();
    }
  }

  @Strict // which is still a valid mark
  @SharedType("taker")
  interface Taker {
    Future<Void> take(SortedSet<String> names);
  }

  static final class CountingActor extends Actor<ActorTest.Count> implements ActorTest.Tally {
    private int count;

    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(++count);
    }
  }

  @Test
  void aCounterOutsideTheStateIssuesNoNumberThatItWouldIssueAgain() {
    ActorKit<ActorTest.Tally> kit = ActorKit.of(CountingActor.class, "1");
    assertThat(kit.actor().count().cause()).hasMessageContaining("CountingActor.count, which is lost");
    assertThat(kit.restart().actor().count().cause()).hasMessageContaining("keep that in the state");
  }

  @Test
  void aPlainClassIsRefusedIfItsStateWouldNotComeBack(@TempDir Path data) {
    try (KeptHost kept = KeptHost.start(data)) {
      kept.host().vertx().deployVerticle(SharedVerticle.durable("diary", Diary.class, Diary::new)).await();
      assertThatThrownBy(() -> kept.call("diary", "note")).hasMessageContaining("would come back as");
    }
  }

  @Test
  void aClientRefusesAnArgumentThatWouldArriveChanged() {
    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());
    assertThatThrownBy(() -> TypeModel.of(Taker.class).operation("take").arguments(new Object[] {names}))
        .hasMessageContaining("its comparator");
  }

  @Test
  void warningsAreDistinctAndLimited() {
    Warnings warnings = new Warnings();
    IntStream.range(0, 100).forEach(number -> warnings.add(number / 2 + "x".repeat(1_000)));
    assertThat(warnings.list()).hasSize(10).doesNotHaveDuplicates().allMatch(text -> text.length() == 601);
  }
}

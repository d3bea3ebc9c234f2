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
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the mark applies beyond the class of an actor. {@link OddActorsTest} has the checks of actors. */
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

  @Strict
  @StateVersion(1)
  public static class StrictDiary extends Diary {
  }

  @SharedType("taker")
  interface Taker {
    Future<Void> take(SortedSet<String> names);
  }

  @Strict
  @SharedType("taker")
  interface StrictTaker extends Taker {
  }

  static final class SharingActor extends ActorTest.CachingActor {
    private final Supplier<Integer> helper = this::add;

    @Override
    public Future<Integer> count() {
      return helper.get() == 1 ? Future.succeededFuture(1) : Promise.<Integer>promise().future();
    }
  }

  @Test
  void aPlainClassIsRefusedOnlyWithTheMark(@TempDir Path data) {
    try (KeptHost kept = KeptHost.start(data)) {
      Vertx vertx = kept.host().vertx();
      vertx.deployVerticle(SharedVerticle.durable("lenient", Diary.class, Diary::new)).await();
      vertx.deployVerticle(SharedVerticle.durable("strict", StrictDiary.class, StrictDiary::new)).await();
      kept.call("lenient", "note");
      assertThat(kept.call("lenient", "note")).isEqualTo(Value.of(true));
      assertThatThrownBy(() -> kept.call("strict", "note")).hasMessageContaining("would come back as");
    }
  }

  @Test
  void aClientRefusesAnArgumentOnlyIfTheInterfaceHasTheMark() {
    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());
    assertThat(TypeModel.of(Taker.class).operation("take").arguments(new Object[] {names}).size()).isOne();
    assertThatThrownBy(() -> TypeModel.of(StrictTaker.class).operation("take").arguments(new Object[] {names}))
        .hasMessageContaining("its comparator");
  }

  @Test
  void anOperationThatWaitsInTheInstanceOfAnEarlierOneGivesAWarning() {
    ActorKit<ActorTest.Tally> kit = ActorKit.of(SharingActor.class, "1");
    kit.actor().count();
    assertThat(kit.warnings()).isEmpty();
    kit.actor().count();
    assertThat(kit.warnings()).singleElement().asString().contains("share one instance", "@Strict");
  }

  @Test
  void warningsAreDistinctAndLimited() {
    Warnings warnings = new Warnings();
    IntStream.range(0, 100).forEach(number -> warnings.add(number / 2 + "x".repeat(1_000)));
    assertThat(warnings.list()).hasSize(10).doesNotHaveDuplicates().allMatch(text -> text.length() == 601);
  }
}

package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadableResultsTest {
  /** A list that is emptied afterwards makes one that its own class refuses. */
  public record Slip(List<Integer> lines) {
    public Slip {
      if (lines.isEmpty()) {
        throw new IllegalArgumentException("a slip needs lines");
      }
    }

    static Future<Slip> emptied() {
      Slip slip = new Slip(new ArrayList<>(List.of(1)));
      slip.lines.clear();
      return Future.succeededFuture(slip);
    }
  }

  public record Stateless() {
  }

  public interface SlipPrinter {
    Future<Slip> print();
  }

  @SharedType("clerk")
  public interface SlipClerk {
    Future<Void> begin(String way);

    Future<Slip> print();

    @Internal(false)
    Future<Void> printed(Slip slip);

    @Internal(false)
    Future<Void> failed(HoldfastException error, String way);
  }

  public static class SlipClerkActor extends Actor<Stateless> implements SlipClerk {
    private final transient List<String> heard;

    SlipClerkActor(List<String> heard) {
      this.heard = heard;
    }

    @Override
    protected Stateless initial() {
      return new Stateless();
    }

    @Override
    public Future<Void> begin(String way) {
      switch (way) {
        case "task" -> task(SlipPrinter.class, SlipPrinter::print).then(SlipClerk::printed)
            .orElse(SlipClerk::failed, way);
        case "request" -> request(SlipClerk.class, "2", SlipClerk::print).then(SlipClerk::printed)
            .orElse(SlipClerk::failed, way);
        case "queue" -> request(ObjectCall.of("slips", "get"), Slip.class).then(SlipClerk::printed)
            .orElse(SlipClerk::failed, way);
        default -> task(SlipPrinter.class, SlipPrinter::print).then(SlipClerk::printed);
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Slip> print() {
      return Slip.emptied();
    }

    @Override
    public Future<Void> printed(Slip slip) {
      throw new IllegalStateException("a bug");
    }

    @Override
    public Future<Void> failed(HoldfastException error, String way) {
      heard.add(way + ": " + error);
      return Future.succeededFuture();
    }
  }

  private final List<String> heard = new ArrayList<>();
  private final ActorKit<SlipClerk> kit = ActorKit.of(Actors.of(SlipClerkActor.class, () -> new SlipClerkActor(heard)),
      SlipClerk.class, "1").stub(SlipPrinter.class, Slip::emptied)
      .stub("slips", get -> DictValue.of("lines", List.of()));

  private void begin(String way) {
    kit.actor().begin(way).await();
    kit.restart().advance(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "request"})
  void orElseHearsTheCauseOnce(String way) {
    begin(way);
    assertThat(heard).singleElement().asString().startsWith(way + ": Failed: TypeError")
        .contains(".print has run, but its result cannot be read", "a slip needs lines");
    assertThat(kit.failed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue", "without orElse"})
  void anOutcomeThatWaitsNamesTheCause(String way) {
    begin(way);
    assertThat(heard).isEmpty();
    assertThat(kit.failed().get(0).error()).contains("cannot read the outcome", "a slip needs lines");
  }

  @Test
  void orElseDoesNotCatchAnExceptionOfThen() {
    kit.stub(SlipPrinter.class, () -> Future.succeededFuture(new Slip(List.of(1))));
    begin("task");
    assertThat(heard).isEmpty();
    assertThat(kit.failed().get(0).error()).contains("a bug");
  }
}

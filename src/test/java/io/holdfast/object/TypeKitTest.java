package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TypeKitTest {
  @SharedType("door")
  interface Door {
    @Operation("Opens it, until the session of the caller ends.")
    Future<Void> open();

    @Operation(value = "Waits until it is open.", reads = true)
    Future<Boolean> await(Wait wait);
  }

  static class DoorObject extends SharedObject<DoorObject.Fact> implements Door {
    sealed interface Fact permits Moved {
    }

    record Moved(boolean open) implements Fact {
    }

    boolean isOpen;
    private final WaitLine waiting = openWhile(() -> isOpen);

    DoorObject(@Default("false") boolean open) {
      isOpen = open;
    }

    @Override
    public Future<Void> open() {
      commit(new Moved(true));
      return Future.succeededFuture();
    }

    @Override
    public Future<Boolean> await(Wait wait) {
      return waiting.enterOr(wait, () -> false, () -> true);
    }

    @Override
    protected void sessionEnded(String session) {
      commit(new Moved(false));
    }

    @Override
    protected void apply(Fact fact) {
      isOpen = ((Moved) fact).open();
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.of(new Moved(isOpen));
    }
  }

  /** Changes its state without a fact. */
  static final class SloppyDoorObject extends DoorObject {
    SloppyDoorObject() {
      super(false);
    }

    @Override
    public Future<Void> open() {
      isOpen = true;
      return Future.succeededFuture();
    }
  }

  private final TypeKit<Door> kit = TypeKit.of(DoorObject.class);

  @Test
  void callsWaitUntilTheyAreServedOrTheirTimeHasPassed() {
    Future<Boolean> impatient = kit.object().await(Wait.ofMillis(1_000));
    Future<Boolean> patient = kit.object().await(Wait.forever());
    kit.advance(Duration.ofMillis(999));
    assertThat(impatient.isComplete()).isFalse();
    kit.advance(Duration.ofMillis(1)).object().open();
    assertThat(impatient.result()).isFalse();
    assertThat(patient.result()).isTrue();
    assertThat(kit.facts()).containsExactly(new DoorObject.Moved(true));
  }

  @Test
  void theStateAndTheSessionsOutliveARestart() {
    Door door = kit.object("porter");
    Future<Boolean> waiting = door.await(Wait.forever());
    kit.restart();
    assertThat(waiting.cause()).isInstanceOf(Unavailable.class);
    door.open();
    kit.restart().endSession("somebody else");
    assertThat(door.await(Wait.none()).result()).isTrue();
    kit.endSession("porter");
    assertThat(door.await(Wait.none()).result()).isFalse();
  }

  @Test
  void optionsGoToTheConstructor() {
    assertThat(TypeKit.<Door>of(DoorObject.class, "open", true).object().await(Wait.none()).result()).isTrue();
  }

  @Test
  void aChangeOutsideApplyIsFound() {
    TypeKit<Door> sloppy = TypeKit.of(SloppyDoorObject.class);
    sloppy.verify().object().open();
    assertThatThrownBy(sloppy::restart).isInstanceOf(AssertionError.class).hasMessageContaining("only in apply()");
  }
}

package io.holdfast.object.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue with delayed items or errors on disk, while a batch over several objects holds it. */
class JoinedQueueTest {
  private static final int WINDOW = 10_000;
  private static final Value LARGE = Value.of("x".repeat(2 * WINDOW));
  private static final long HOUR_MS = 3_600_000;

  private ObjectKit kit;
  private PromisedCall batch;
  private final Deque<Call> unrun = new ArrayDeque<>(); // its calls, as they come

  @BeforeEach
  void begin(@TempDir Path directory) {
    DiskRoom room = new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 1_000);
    ObjectType queue = BuiltInTypes.all().stream().filter(type -> type.name().equals("queue")).findAny().orElseThrow();
    kit = ObjectKit.onDisk(queue, thread -> new ScratchDirectory(directory, WINDOW, room, thread));
  }

  private KitCall call(String operation, Object... arguments) {
    return kit.call("s", "h", operation, arguments);
  }

  /** Begins a batch of these calls of the queue. Its last call is one of another object. */
  private void begin(BatchedCall... calls) {
    List<BatchedCall> all = new ArrayList<>(List.of(calls));
    all.add(new BatchedCall("~other", "size", Value.none(), Optional.empty(), Optional.empty(), Optional.empty()));
    batch = new PromisedCall(CallTarget.of(kit.runtime().name()), BatchRun.OPERATION, BatchRun.arguments(all),
        call("delayed").caller());
    batch.reachOthersBy(unrun::add);
    kit.runtime().call(batch);
    kit.settle();
  }

  private BatchedCall inBatch(String operation, Value... arguments) {
    return new BatchedCall(kit.runtime().name(), operation, Value.list(arguments), Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  /** Lets its next call run. */
  private Future<Value> step() {
    InnerCall next = (InnerCall) unrun.remove();
    kit.runtime().call(next);
    kit.settle();
    return ((PromisedCall) next.original).answer();
  }

  private void failLastCall() {
    unrun.remove().fail(new Empty("the other object refuses"));
    kit.settle();
    assertThat(batch.answer().cause()).isInstanceOf(Empty.class);
  }

  @Test
  void aJobThatIsDueIsTakenOnceItWasReadAndIsStillThereAfterAnUndo() throws Throwable {
    call("put", LARGE, 0, HOUR_MS).result();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    begin(inBatch("get_nowait"));
    Future<Value> taken = step();
    assertThat(taken.isComplete()).isFalse();
    kit.runWork();
    assertThat(taken.result()).isEqualTo(LARGE);
    failLastCall();
    assertThat(call("get_nowait").result()).isEqualTo(LARGE);
  }

  @Test
  void soIsOneThatArrivesAfterTheQueueHasCaughtUp() throws Throwable {
    call("put", LARGE, 0, HOUR_MS).result();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    begin(inBatch("delayed"), inBatch("get_nowait"));
    step();
    kit.runWork();
    assertThat(step().result()).isEqualTo(LARGE);
  }

  @Test
  void anErrorThatIsWrittenMeanwhileOutlivesAnUndo() throws Throwable {
    Value error = Value.of("e".repeat(3_000));
    kit.holdWork();
    for (int id = 1; id <= 4; id++) {
      call("put", id).result();
    }
    call("lease_many", 4, HOUR_MS).result();
    for (int id = 1; id <= 4; id++) {
      call("fail", id, error, true, id == 1 ? 0 : HOUR_MS).result();
    }
    call("lease", HOUR_MS).result(); // the first job, whose error is being written
    begin(inBatch("release", Value.of(5)));
    assertThat(step().succeeded()).isTrue();
    kit.runWork();
    failLastCall();
    assertThat(((DictValue) call("job", 1).result()).entries()).containsEntry(Value.of("error"), error);
  }

  @Test
  void aTransactionThatHoldsItTooLongHasNoEffect() {
    begin(inBatch("put", Value.of(1)));
    step();
    KitCall size = call("size");
    kit.passTime(Transaction.LONGEST_MS);
    assertThat(batch.answer().cause()).isInstanceOf(Timeout.class).hasMessageContaining("the limit of a transaction");
    assertThat(size.result()).isEqualTo(Value.of(0));
  }
}

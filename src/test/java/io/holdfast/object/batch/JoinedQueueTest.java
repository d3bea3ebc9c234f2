package io.holdfast.object.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.object.ObjectOperations.BatchCall;
import io.holdfast.object.ObjectType;
import io.holdfast.object.paging.PageFault;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue with delayed items or errors on disk, while a batch over several objects holds it. */
class JoinedQueueTest {
  private static final int WINDOW = 10_000;
  private static final Value LARGE = Value.of("x".repeat(2 * WINDOW));
  private static final long HOUR_MS = 3_600_000;

  private ObjectKit kit;
  private BatchMember member;

  @BeforeEach
  void begin(@TempDir Path directory) {
    DiskRoom room = new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 1_000);
    ObjectType queue = BuiltInTypes.all().stream().filter(type -> type.name().equals("queue")).findAny().orElseThrow();
    kit = ObjectKit.onDisk(queue, thread -> new ScratchDirectory(directory, WINDOW, room, thread));
  }

  private KitCall call(String operation, Object... arguments) {
    return kit.call("s", "h", operation, arguments);
  }

  private void join() {
    Call like = call("delayed");
    kit.runtime().call(new JoinCall(new CallData(like.target(), "batch", Arguments.none(), like.caller(),
        Call.NO_DEADLINE, null, null)) {
      @Override
      public void joined(BatchMember joined) {
        member = joined;
      }

      @Override
      protected void answered(Value result, HoldfastException failure) {
        assertThat(failure).isNull();
      }
    });
    kit.settle();
  }

  private Value inBatch(String operation, Value... arguments) throws Throwable {
    return member.call(new BatchCall(operation, new ListValue(List.of(arguments))), 0, false);
  }

  @Test
  void aJobThatIsDueIsTakenOnceItWasReadAndIsStillThereAfterAnUndo() throws Throwable {
    call("put", LARGE, 0, HOUR_MS).result();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    join();
    assertThatThrownBy(() -> inBatch("get_nowait")).isInstanceOf(PageFault.class);
    kit.runWork();
    assertThat(inBatch("get_nowait")).isEqualTo(LARGE);
    member.undo(null);
    kit.settle();
    assertThat(call("get_nowait").result()).isEqualTo(LARGE);
  }

  @Test
  void soIsOneThatArrivesAfterTheQueueHasCaughtUp() throws Throwable {
    call("put", LARGE, 0, HOUR_MS).result();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    join();
    inBatch("delayed");
    kit.runWork();
    assertThatThrownBy(() -> inBatch("get_nowait")).isInstanceOf(PageFault.class);
    assertThat(inBatch("get_nowait")).isEqualTo(LARGE);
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
    join();
    inBatch("release", Value.of(5));
    kit.runWork();
    member.undo(null);
    kit.settle();
    assertThat(((DictValue) call("job", 1).result()).entries()).containsEntry(Value.of("error"), error);
  }
}

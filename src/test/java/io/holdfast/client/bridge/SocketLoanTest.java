package io.holdfast.client.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.TestCall;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SocketLoanTest {
  private interface Socket extends ByteChannel {
    @Override
    default int read(ByteBuffer into) {
      throw new AssertionError("these loans do not include reading");
    }

    @Override
    default boolean isOpen() {
      return true;
    }

    @Override
    default void close() {
    }
  }

  private SocketLoan loan;
  private int wakeUps;

  private void lend(Socket socket) {
    Welcome welcome = Welcome.of(DictValue.of("session", "s", "secret", "", "spare_calls", 0));
    loan = new SocketLoan(socket, 1_000, welcome, 7, null, () -> wakeUps++);
  }

  private static Call call(String session, String argument) {
    return new TestCall("jobs", "put", new Caller(session, "", 1, 1), Call.NO_DEADLINE, argument);
  }

  @Test
  void oneCallUsesItAndTheLoopSleepsOn() {
    lend(ByteBuffer::remaining);
    Call first = call("s", "first");
    assertThat(loan.send(first, 5)).isTrue();
    assertThat(loan.send(call("s", "second"), 6)).isFalse();
    assertThat(loan.end()).extracting(lent -> lent.call, lent -> lent.sentMs).containsExactly(first, 5L);
    assertThat(loan.isDone()).isTrue();
    assertThat(wakeUps).isZero();
  }

  @Test
  void noCallUsesItAfterItsEnd() {
    lend(ByteBuffer::remaining);
    assertThat(loan.end()).isNull();
    assertThat(loan.send(call("s", "late"), 5)).isFalse();
    assertThat(loan.isDone()).isTrue();
  }

  @Test
  void callsThatTheLoopWouldRefuseAreLeftToIt() {
    lend(ByteBuffer::remaining);
    assertThat(loan.send(call("a lost session", "x"), 5)).isFalse();
    assertThat(loan.send(call("s", "x".repeat(1_000)), 5)).isFalse();
    assertThat(loan.end()).isNull();
  }

  @Test
  void aLoopThatAsksDuringTheWriteKnowsTheCallAndIsWokenAfterwards() {
    lend(bytes -> {
      assertThat(loan.end()).isNotNull();
      assertThat(loan.isDone()).isFalse();
      assertThat(loan.takeBack()).isFalse();
      assertThat(loan.takeBack()).isFalse();
      assertThat(wakeUps).isZero();
      return bytes.remaining();
    });
    loan.send(call("s", "x"), 5);
    assertThat(wakeUps).isOne();
    assertThat(loan.isDone()).isTrue();
  }

  @Test
  void theLoopGetsWhatAFullSocketHasNotTaken() {
    lend(bytes -> bytes.remaining() - 7);
    loan.send(call("s", "x"), 5);
    assertThat(wakeUps).isOne();
    assertThat(loan.end()).isNotNull();
    assertThat(loan.isDone()).isFalse();
    assertThat(loan.takeBack()).isTrue();
    assertThat(loan.unwritten().toString(StandardCharsets.UTF_8)).isEqualTo("or\":1}}");
  }

  @Test
  void theLoopHearsOfABrokenSocket() {
    lend(bytes -> {
      throw new IOException("broken pipe");
    });
    assertThat(loan.send(call("s", "x"), 5)).isTrue();
    assertThat(wakeUps).isOne();
    loan.end();
    assertThat(loan.unwritten()).isNull();
  }

  @Test
  void aCallerWhoseStackOverflowsStillGivesTheSocketBack() {
    lend(bytes -> {
      throw new StackOverflowError();
    });
    assertThatThrownBy(() -> loan.send(call("s", "x"), 5)).isInstanceOf(StackOverflowError.class);
    assertThat(wakeUps).isOne();
    loan.end();
    assertThat(loan.takeBack()).isTrue();
    assertThat(loan.unwritten()).isNull();
  }
}

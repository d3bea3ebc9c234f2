package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.objects.Missing;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class OlderHostTest {
  private final BadArguments lacks = new BadArguments("limiter has no parameter 'limit'; it takes [permits]");

  @Test
  void anOlderHostThatLacksANameIsCalledTooOld() {
    assertThat(OlderHost.explained(lacks, "holdfast/0.1.0", "0.3.0")).isInstanceOf(BadArguments.class)
        .hasMessage(lacks.getMessage() + ". If the name is right, the host is too old: it has version 0.1.0, "
            + "and this client 0.3.0. Upgrade the host");
    assertThat(OlderHost.explained(new NoSuchOperation("queue has no operation 'pause'"), "holdfast/0.9.0", "0.10.0"))
        .isInstanceOf(NoSuchOperation.class).hasMessageContaining("too old");
  }

  @Test
  void soIsOneThatCannotReturnAChild() {
    Failed copied = new Failed("TypeError", "open gave a result that has no value: Chat$1 can never be a value: it has "
        + "no public getters or fields; make it a record, or add getters. The operation has run");
    assertThat(OlderHost.explained(copied, "holdfast/0.7.0", "0.8.0")).isInstanceOf(Failed.class)
        .hasMessageStartingWith(copied.getMessage()).hasMessageContaining("upgrade the host");
  }

  @Test
  void theFieldsAloneAreEnoughAndSoIsTheSentence() {
    for (HoldfastException error : List.of(Missing.gone("a"), Missing.noSuchObject("a"),
        HoldfastException.about("a", false, new NoSuchOperation("a has no operation 'b'")))) {
      for (HoldfastException read : List.of(sent(error.reworded("b says 'b'")),
          sent(HoldfastException.of(error.code(), error.getMessage())))) {
        assertThat(OlderHost.isAbout(read, "a")).as("%s", read).isTrue();
        assertThat(OlderHost.isAbout(read, "b")).as("%s", read).isFalse();
        if (read instanceof ObjectGone gone) {
          assertThat(OlderHost.cameLate(gone)).as("%s", read).isTrue();
        }
      }
    }
  }

  @Test
  void theFieldsOutrankTheSentence() {
    ObjectGone waited = HoldfastException.about("a", false, Missing.gone("a"));
    assertThat(OlderHost.cameLate((ObjectGone) sent(waited))).isFalse();
  }

  private static HoldfastException sent(HoldfastException error) {
    FrameOutput out = new FrameOutput(10_000);
    WireError.write(out, "1", null, error);
    return WireError.read((DictValue) ValueJson.fromBytes(out.toBytes(), 4, out.size() - 4)).withCallersStack();
  }

  @Test
  void otherRefusalsStayAsTheyAre() {
    BadArguments other = new BadArguments("it is negative");
    assertThat(OlderHost.explained(other, "holdfast/0.1.0", "0.3.0")).isSameAs(other);
    assertThat(OlderHost.explained(lacks, "holdfast/0.3.0", "0.3.1")).isSameAs(lacks);
    assertThat(OlderHost.explained(lacks, "holdfast/development", "0.3.0")).isSameAs(lacks);
    assertThat(OlderHost.explained(lacks, "holdfast/0.1.0", null)).isSameAs(lacks);
  }
}

package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WireErrorTest {
  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void theFieldsOfAnErrorArriveWhateverItsMessageSays(boolean late, boolean expired) {
    HoldfastException error = HoldfastException.expired(expired, HoldfastException.about("a", late, new ObjectGone("")))
        .reworded("the object 'b' has expired: 'b' is gone; ask for the name again to get a new one");
    HoldfastException.behind(List.of("b", "it's"), error);
    FrameOutput out = new FrameOutput(10_000);
    WireError.write(out, "1", null, error);

    assertThat(WireError.read((DictValue) ValueJson.fromBytes(out.toBytes(), 4, out.size() - 4)).withCallersStack())
        .returns("a", read -> read.about()).returns(late, read -> read.late()).returns(expired, read -> read.expired())
        .returns(List.of("b", "it's"), read -> read.behind());
  }
}

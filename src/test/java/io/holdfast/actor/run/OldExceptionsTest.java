package io.holdfast.actor.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OldExceptionsTest {
  private final OldExceptions seen = new OldExceptions();

  @Test
  void findingsHaveALimitAndEndAfterTheirLastRepeat() {
    IntStream.rangeClosed(0, OldExceptions.MOST).forEach(i -> seen.repeated("cart", "add", "Error" + i, 0));
    seen.repeated("cart", "add", "Error0", 1);
    assertThat(seen.findings(1)).hasSize(OldExceptions.MOST);
    assertThat(seen.findings(OldExceptions.SHOWN_MS)).hasSize(1);
  }

  @Test
  void onlyTheNameOfAClassGetsIntoACommand() {
    seen.repeated("cart", "add", "sold out; sorry", 0);
    seen.repeated("cart", "add", "E".repeat(501), 0);
    assertThat(seen.findings(0)).isEmpty();
  }
}

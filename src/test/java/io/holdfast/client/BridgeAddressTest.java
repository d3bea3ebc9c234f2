package io.holdfast.client;

import static io.holdfast.client.bridge.BridgeDialer.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BridgeAddressTest {
  @Test
  void aListOfHostsIsTriedInItsOrderAgainAndAgain() {
    BridgeAddress first = BridgeAddress.of("one:1, two, [::1]:3", "key").withLeaseMs(7).withUser("ana");
    assertThat(first).hasToString("one:1");
    BridgeAddress second = next(first);
    assertThat(second).hasToString("two:" + BridgeAddress.DEFAULT_PORT);
    assertThat(second.leaseMs()).isEqualTo(7);
    assertThat(second.user()).contains("ana");
    assertThat(next(second)).hasToString("::1:3");
    assertThat(next(next(second))).isEqualTo(first);
  }

  @Test
  void aSingleHostIsItsOwnNext() {
    BridgeAddress only = BridgeAddress.of("one:1", "key");
    assertThat(next(only)).isSameAs(only);
  }

  @Test
  void lineEndsAndAByteOrderMarkAroundAKeyAreNotPartOfIt() {
    for (String given : List.of("k ey", "k ey\n", "\ufeffk ey\r\n", "\r\n\n k ey\t\n\n")) {
      BridgeAddress.Key key = BridgeAddress.of("one", given).key();
      assertThat(key.bytes()).asString(StandardCharsets.UTF_8).isEqualTo("k ey");
    }
  }

  @Test
  void randomBytesAreAKeyAsTheyAreAlsoInAFile(@TempDir Path directory) throws Exception {
    byte[] random = {'\n', (byte) 0x80, 7, '\r'};
    assertThat(BridgeAddress.of("one", 1, random).key().bytes()).isEqualTo(random);
    assertThat(BridgeAddress.of("one", Files.write(directory.resolve("key"), random)).key().bytes()).isEqualTo(random);
    assertThat(BridgeAddress.of("one", "two\nlines\n").key().bytes()).asString().isEqualTo("two\nlines");
  }

  @Test
  void whatIsMissingIsNamed() {
    for (String empty : List.of("", "\n", "\ufeff\r\n")) {
      assertThatThrownBy(() -> BridgeAddress.of("one", empty)).isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'key' is empty");
    }
    assertThatThrownBy(() -> BridgeAddress.of("one", (String) null)).hasMessageContaining("'key' is null");
    assertThatThrownBy(() -> BridgeAddress.of(null, "key")).hasMessageContaining("'address' is null");
    assertThatThrownBy(() -> BridgeAddress.of("one", Path.of("no-such-file"))).isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("no-such-file");
  }

  @Test
  void aWrongAddressOfAListIsNamed() {
    for (String wrong : new String[] {"one:1,", "one:1,,two", "one:1,two:0", "one:1 two:2"}) {
      assertThatThrownBy(() -> BridgeAddress.of(wrong, "key")).as(wrong).isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("is not the address of a host; give \"host:port\"");
    }
  }
}

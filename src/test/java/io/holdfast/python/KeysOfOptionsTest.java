package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.Handshake;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpOptions;
import io.holdfast.value.DictValue;
import io.holdfast.value.SharedKeys;
import io.holdfast.wire.AuthProof;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All options read a key by the same rule. */
class KeysOfOptionsTest {
  private static final byte[] TEXT = "a key of sixteen bytes".getBytes(UTF_8);
  private static final byte[] SAVED = "\uFEFF a key of sixteen bytes\r\n\n".getBytes(UTF_8);
  private static final byte[] RANDOM = {' ', (byte) 0x80, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, '\n'};

  @TempDir
  Path directory;

  @Test
  void whatIsAroundATextIsNoPartOfTheKeyButAllRandomBytesAre() throws Exception {
    Path file = Files.write(directory.resolve("key"), SAVED);
    assertThat(new PythonOptions(SAVED).keys.admitting()).containsExactly(TEXT, SAVED);
    assertThat(List.of(new BridgeOptions(file), new HttpOptions(file), new PythonOptions(file)))
        .allSatisfy(options -> assertThat(options).extracting("keys.key").isEqualTo(TEXT));
    assertThat(List.of(new ClusterOptions("127.0.0.1", 0, SAVED), new ClusterOptions("127.0.0.1", 0, file)))
        .allSatisfy(options -> assertThat(options).extracting("identity.secret").isEqualTo(TEXT));
    assertThat(List.of(new BridgeOptions(RANDOM), new HttpOptions(RANDOM), new PythonOptions(RANDOM)))
        .allSatisfy(options -> assertThat(options).extracting("keys.key").isEqualTo(RANDOM));
    assertThat(new ClusterOptions("127.0.0.1", 0, RANDOM)).extracting("identity.secret").isEqualTo(RANDOM);
    assertThatThrownBy(() -> new BridgeOptions("\r\n".getBytes(UTF_8))).hasMessageContaining("is empty");
    assertThatThrownBy(() -> new HttpOptions(directory.resolve("absent"))).hasMessageContaining("absent");
  }

  @Test
  void aStockClientMayHaveTheKeyWithOrWithoutWhatIsAroundIt() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Host host = await(Host.start(vertx, new HostOptions()));
      int port = await(PythonEntrance.start(host, new PythonOptions(SAVED).setAddress("127.0.0.1", 0))).port();
      for (byte[] key : List.of(TEXT, SAVED)) {
        try (StockClient client = StockClient.stranger(port)) {
          client.authenticate(key);
        }
      }
      try (StockClient client = StockClient.stranger(port)) {
        assertThatThrownBy(() -> client.authenticate(RANDOM)).hasMessage("#FAILURE#");
      }
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void aClientOfTheBridgeMayProveTheKeyWithOrWithoutWhatIsAroundIt() {
    byte[] challenge = new byte[AuthProof.CHALLENGE_BYTES];
    Function<byte[], Handshake.Login> login = key -> Handshake.prove(challenge, DictValue.of(
        "nonce", Base64.getEncoder().encodeToString(challenge),
        "proof", Base64.getEncoder().encodeToString(AuthProof.client(key, challenge, challenge))),
        SharedKeys.of(SAVED), new Users(UsersFile.EMPTY));
    assertThat(login.apply(TEXT).key()).isEqualTo(TEXT);
    assertThat(login.apply(SAVED).key()).isEqualTo(SAVED);
    assertThatThrownBy(() -> login.apply(RANDOM)).hasMessageContaining("wrong key");
  }

  @Test
  void timesMayBeDurations() {
    PythonOptions options = new PythonOptions(TEXT).setHandshake(Duration.ofSeconds(1)).setStall(Duration.ofSeconds(2))
        .setGrace(Duration.ofSeconds(3));
    assertThat(List.of(options.handshakeMs, options.stallMs, options.graceMs)).containsExactly(1_000L, 2_000L, 3_000L);
  }
}

package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts get a new key and a new secret by the table in docs/security.md, while a client works. */
@ReleaseTest
@StartsCluster
@Tag("lane:upgrades") @Tag("host/network") @Tag("bridge")
class KeyChangeIT {
  private static final String OLD = "the old key of all clients";
  private static final String NEW = "the new key of all clients";
  private static final Map<String, String> FILES = Map.of("old.key", OLD, "new.key", NEW,
      "old.secret", "the old secret of all hosts", "new.secret", "the new secret of all hosts");

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final List<Place> places = new ArrayList<>();
  @Closing
  private ClusterOfHosts cluster;
  private int http; // the port of the first host
  private int entries;

  /** The files of that round, by their settings. */
  private static Map<String, String> round(int number) throws Exception {
    Map<String, String> files = new HashMap<>();
    Files.readAllLines(Path.of("docs/security.md")).stream().filter(line -> line.matches("\\| `[\\w.]+File` \\|.*"))
        .map(line -> line.replaceAll("[` ]", "").split("\\|")).filter(cells -> !cells[1 + number].equals("null"))
        .forEach(cells -> files.put(cells[1], cells[1 + number]));
    return files;
  }

  /** Hosts read this when they start. */
  private void configure(Map<String, String> files) throws Exception {
    Files.writeString(directory.resolve("key"), FILES.get(files.get("authkeyFile")));
    Files.writeString(directory.resolve("secret"), FILES.get(files.get("cluster.secretFile")));
    Files.writeString(directory.resolve("conf.json"), new JsonObject()
        .put("otherAuthkeyFile", path(files.get("otherAuthkeyFile"))).put("sealKeyFile", path(files.get("sealKeyFile")))
        .put("cluster", new JsonObject().put("otherSecretFile", path(files.get("cluster.otherSecretFile")))).encode());
  }

  private String path(String file) {
    return file == null ? null : directory.resolve(file).toString();
  }

  private void begin() throws Exception {
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue() + "\n");
    }
    cluster = new ClusterOfHosts(directory);
    configure(Map.of("authkeyFile", "old.key", "cluster.secretFile", "old.secret"));
    for (int i = 0; i < 3; i++) {
      String address = ClusterOfHosts.freeAddress();
      http = i == 0 ? Integer.parseInt(address.split(":")[1]) : http;
      places.addAll(cluster.add(1, "--expect", "3", "--config", path("conf.json"), "--authkey-file", path("key"),
          "--declare", "stock=dict", "--http", address));
    }
    cluster.startAll();
  }

  private SharedObjects connect(String key) throws Exception {
    return await(SharedObjects.connect(vertx, BridgeAddress.of(places.stream().map(Place::bridge)
        .collect(Collectors.joining(",")), key)), "a connection");
  }

  private int signIn(String key) {
    try (Program browser = new Program(vertx, http)) {
      return browser.prove(key, new JsonObject()).status();
    }
  }

  /** All entrances admit the key, and Python finds and opens all that was stored before. */
  private void assertWorks(String key) throws Exception {
    String all = IntStream.rangeClosed(0, entries).mapToObj(String::valueOf).collect(Collectors.joining(" "));
    assertThat(PythonScript.run(PythonScript.newest().orElseThrow(), Map.of("PYTHONPATH", "clients/python"),
        Path.of("src/test/python/sealed_entries.py"), places.get(0).python(), places.get(2).bridge(), key, entries++))
        .containsExactly(all, all);
    assertThat(signIn(key)).isEqualTo(200);
  }

  private static void restart(Place place, CountingClient client) throws Exception {
    client.awaitAnswer();
    place.host().stop();
    place.host().start().awaitReady();
  }

  private static void assertUndisturbed(CountingClient client) throws Exception {
    client.awaitAnswer();
    client.close();
    assertThat(client.mistakes()).isEmpty();
    assertThat(client.failures()).isEmpty();
  }

  @Test
  void theKeyAndTheSecretChangeHostByHostAndNoCallFails() throws Exception {
    PythonScript.assumeNewest();
    begin();
    assertWorks(OLD);
    CountingClient before = new CountingClient(connect(OLD), "with-the-old-key");
    configure(round(1));
    for (Place place : places) {
      restart(place, before);
    }
    assertWorks(NEW);

    CountingClient after = new CountingClient(connect(NEW), "with-the-new-key");
    configure(round(2));
    for (Place place : places) {
      restart(place, before);
      if (place == places.get(0)) {
        assertWorks(OLD);
      }
    }
    assertUndisturbed(before);

    configure(Map.of("authkeyFile", "new.key", "cluster.secretFile", "new.secret"));
    TestHost forgetful = places.get(0).host();
    forgetful.stop();
    assertThat(forgetful.start().awaitExit()).isNotZero();
    assertThat(forgetful.log()).contains("has another seal key");

    configure(round(3));
    forgetful.start().awaitReady();
    for (Place place : places.subList(1, 3)) {
      restart(place, after);
    }
    assertUndisturbed(after);
    assertWorks(NEW);
    assertThat(signIn(OLD)).isEqualTo(403);
    assertThatThrownBy(() -> connect(OLD)).isInstanceOf(Denied.class);
  }
}

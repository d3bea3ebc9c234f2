package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.cluster.RoomActor;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.KeptHost;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.Await;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host whose class loader refuses the package of actors. {@code FirstPathIT} runs the README's example so. */
class WithoutActorsTest {
  private static final Set<String> REFUSED = ConcurrentHashMap.newKeySet();
  private static final ClassLoader WITHOUT_ACTORS = new RefusingLoader();

  @TempDir
  private Path data;

  /** Has its own copy of Holdfast and of the tests, and shares the libraries. */
  private static final class RefusingLoader extends ClassLoader {
    RefusingLoader() {
      super(WithoutActorsTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("io.holdfast.actor.")) {
        REFUSED.add(name);
        throw new ClassNotFoundException(name);
      } else if (!name.startsWith("io.holdfast.")) {
        return super.loadClass(name, resolve);
      }
      synchronized (this) {
        Class<?> known = findLoadedClass(name);
        return known != null ? known : findClass(name);
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] bytes = Optional.ofNullable(in).orElseThrow(() -> new ClassNotFoundException(name)).readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  @SuppressWarnings("unchecked")
  private void runWithoutActors(Class<? extends Consumer<Path>> program) throws ReflectiveOperationException {
    ((Consumer<Path>) WITHOUT_ACTORS.loadClass(program.getName()).getConstructor().newInstance()).accept(data);
  }

  @AfterEach
  void nothingButTheExtensionWasLookedFor() {
    assertThat(REFUSED).containsExactly("io.holdfast.actor.host.ActorExtension");
  }

  @Test
  @LongTest
  void theBuiltInTypesKeepTheirContract() throws Exception {
    runWithoutActors(AllCases.class);
  }

  public static final class AllCases implements Consumer<Path> {
    @Override
    public void accept(Path unused) {
      ContractHost contract = new ContractHost() { };
      contract.startHost();
      try {
        List<ContractCase> cases = ContractCase.all().stream().filter(each -> !each.name().contains("actor")).toList();
        assertThat(cases).hasSizeGreaterThan(100);
        cases.forEach(each -> contract.run(each, ContractHost.Entrance.BRIDGE));
      } finally {
        contract.stopHost();
      }
    }
  }

  @Test
  void itSharesAJournalWithAHostThatHasNoActorsYet() throws Exception {
    new OneMoreJob().accept(data);
    runWithoutActors(OneMoreJob.class);
    runWithoutActors(OneMoreJob.class);
    try (KeptHost host = KeptHost.start(data)) {
      assertThat(host.call("count", "get")).isEqualTo(Value.of(3));
      assertThat(host.call("jobs", "size")).isEqualTo(Value.of(3 * OneMoreJob.JOBS));
    }
  }

  /** Its queue is long enough for scratch files, snapshots and checkpoints. */
  public static final class OneMoreJob implements Consumer<Path> {
    private static final int JOBS = 300;

    @Override
    public void accept(Path data) {
      try (KeptHost host = KeptHost.start(small(data).setSnapshotBytes(10_000))) {
        host.make("counter", "count").make("queue", "jobs").call("count", "add", 1);
        IntStream.range(0, JOBS).forEach(job -> host.call("jobs", "put", "job " + job));
        assertThat(host.call("", "list").toString()).contains("count", "jobs");
        assertThat(host.call("", "set_paused", "all", true).toString()).contains("all");
        host.call("", "set_paused", "all", false);
        assertThat(await(host.host().overview()).actors()).isEmpty();
      }
    }
  }

  @Test
  void itRefusesTheOperationsOfActors() throws Exception {
    runWithoutActors(AskingForActors.class);
  }

  public static final class AskingForActors implements Consumer<Path> {
    @Override
    public void accept(Path data) {
      try (KeptHost host = KeptHost.start(data)) {
        assertThatThrownBy(() -> host.call("", "actor_state", "room/1")).isInstanceOf(NoSuchOperation.class)
            .hasMessageContaining("without");
        assertThatThrownBy(() -> host.call("room/1", "post")).isInstanceOf(NoSuchObject.class);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1000000, log_", "150, 10000, snapshot", "150, 1000000, checkpoint/actors"})
  void itRefusesAJournalWithActorsAndChangesNothing(int rooms, int snapshotBytes, String where) throws Exception {
    try (KeptHost host = KeptHost.start(small(data).setSnapshotBytes(snapshotBytes))) {
      await(host.host().vertx().deployVerticle(Actors.of(RoomActor.class)));
      IntStream.range(0, rooms).forEach(key -> host.call("room/" + key, "post", Map.of("author", "ana", "text", "hi")));
    }
    if (!where.startsWith("checkpoint") && Files.exists(data.resolve("journal/checkpoint"))) {
      LogFiles.deleteAll(data.resolve("journal/checkpoint"));
    }
    Map<String, String> before = files();
    assertThat(before.keySet()).anyMatch(name -> name.contains(where));

    runWithoutActors(Refused.class);

    assertThat(files()).isEqualTo(before);
    try (KeptHost host = KeptHost.start(small(data))) {
      assertThat(host.host().actors().get(0).actors()).isEqualTo(rooms);
    }
  }

  public static final class Refused implements Consumer<Path> {
    @Override
    public void accept(Path data) {
      Vertx vertx = Vertx.vertx();
      try {
        assertThat(Await.failureOf(Host.start(vertx, new HostOptions().setData(data)))).isInstanceOf(BadJournal.class)
            .hasMessageContainingAll("has actors", "holdfast.jar");
      } finally {
        await(vertx.close());
      }
    }
  }

  private static JournalOptions small(Path data) {
    return new JournalOptions(data.resolve("journal")).setSpillBytes(2_000);
  }

  /** Their digests, by name. */
  private Map<String, String> files() throws Exception {
    Map<String, String> all = new TreeMap<>();
    for (Path file : Directories.walk(data).filter(Files::isRegularFile).toList()) {
      all.put(data.relativize(file).toString(),
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file))));
    }
    return all;
  }
}

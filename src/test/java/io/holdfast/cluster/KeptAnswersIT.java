package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Till;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import io.holdfast.kit.TestHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers for idempotency keys in the files of real hosts, whose heap could not hold them. */
@ReleaseTest
@Tag("lane:heaps") @Tag("actor")
class KeptAnswersIT {
  private static final int ANSWERS = Integer.getInteger("holdfast.test.answers", TestExtent.of(250_000, 1_000_000));
  private static final int IN_FLIGHT = 256;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final String JAVA = "-XX:+UseSerialGC -Xmx" + TestExtent.of(96, 256) + "m";
  private static final List<String> TILLS = List.of("--classpath",
      Path.of("target/test-classes").toAbsolutePath().toString(), "--actors", Till.TillActor.class.getName());

  @TempDir
  private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final List<TestHost> hosts = new ArrayList<>();
  private SharedObjects client;

  @AfterEach
  void end() throws Exception {
    hosts.forEach(TestHost::close);
    hosts.forEach(TestHost::awaitEnd);
    await(vertx.close(), "the end of the clients");
    assertThat(hosts).noneMatch(host -> host.log().contains("OutOfMemory"));
  }

  private TestHost single(String name, String java) {
    List<String> arguments = new ArrayList<>(TILLS);
    arguments.addAll(List.of("--bridge", "127.0.0.1:0", "--python", "off"));
    hosts.add(new TestHost(directory.resolve(name), arguments).byLauncher(java));
    return hosts.get(hosts.size() - 1);
  }

  private String start(TestHost host) throws Exception {
    String bridge = host.start().awaitReady().getString("bridge");
    client = await(SharedObjects.connect(vertx, bridge, TestHost.KEY), "a connection");
    return bridge;
  }

  private Till till(Object actor, String key) {
    return client.idempotent(client.within(client.actor(Till.class, actor.toString()), PATIENCE), key);
  }

  private void run(String... arguments) throws Exception {
    CommandRun.byLauncher(directory, JAVA, arguments);
  }

  private static List<Path> filesOf(TestHost host) {
    try (Stream<Path> all = Files.walk(host.data())) {
      return all.filter(Files::isRegularFile).toList();
    } catch (UncheckedIOException deletedMeanwhile) {
      return filesOf(host);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves out the log, which a snapshot shortens only after it has grown by some more. */
  private static long bytesOf(TestHost host) {
    return filesOf(host).stream().filter(file -> !file.getFileName().toString().startsWith("log_"))
        .mapToLong(file -> file.toFile().length()).sum();
  }

  @Test
  void manyAnswersOfOneActorFitAndTheirSpaceComesBack() throws Exception {
    fillAndExpire(number -> till("one", "key " + number).pay(1, "EUR"), ANSWERS);
  }

  @Test
  void soDoThoseOfAsManyDeletedActors() throws Exception {
    fillAndExpire(number -> till(number, "key").close(), 0);
  }

  /** A test cannot wait for a day, so it moves the times in an export back. Then all answers expire at once. */
  private void fillAndExpire(IntFunction<Future<Long>> call, long total) throws Exception {
    TestHost host = single("first", JAVA);
    start(host);
    long[] answers = new long[ANSWERS];
    NumberedJobs.call(ANSWERS, IN_FLIGHT,
        number -> call.apply(number).map(answer -> answers[number] = answer));
    await(client.close(), "the end of the session");
    host.kill();
    start(host);
    for (int number = 0; number < ANSWERS; number += 997) {
      assertThat(await(call.apply(number), "a repeat")).isEqualTo(answers[number]);
    }
    assertThat(await(client.actor(Till.class, "one").total(), "the total")).isEqualTo(total);
    await(client.close(), "the end of the session");
    host.stop();

    run("journal", "export", "export.jsonl", "--data", host.data().toString());
    assertThat(age(directory.resolve("export.jsonl"), directory.resolve("aged.jsonl"))).isGreaterThan(ANSWERS);
    TestHost later = single("later", JAVA);
    run("journal", "import", "aged.jsonl", "--data", later.data().toString());
    long full = bytesOf(later);
    start(later);
    until("the space of " + full + " bytes is free", PATIENCE, () -> bytesOf(later) < full / 5);
    assertThat(await(till("one", "key 0").pay(1, "EUR"), "a late repeat")).isEqualTo(total + 1);
  }

  /** Returns how many times it has moved. */
  private static long age(Path export, Path aged) throws IOException {
    Pattern time = Pattern.compile("(?<=_ms\":|\",)\\d{13}\\b");
    long[] moved = {0};
    try (Stream<String> lines = Files.lines(export); BufferedWriter out = Files.newBufferedWriter(aged)) {
      for (String line : (Iterable<String>) lines::iterator) {
        out.write(!line.startsWith("{\"fact\":[\"answers_") ? line : time.matcher(line).replaceAll(found -> {
          moved[0]++;
          return Long.toString(Long.parseLong(found.group()) - Duration.ofDays(1).toMillis());
        }));
        out.newLine();
      }
    }
    return moved[0];
  }

  @Test
  void answersOutliveACheckpointAnErasureAndAnImportButThoseOfADeletedActorAreErased() throws Exception {
    TestHost host = single("first", JAVA + " -Dholdfast.test.checkpointEntries=5");
    start(host);
    await(till("forget-me", "a").print("a-secret-", 2), "an answer");
    await(till("forget-me", "b").close(), "a deletion");
    NumberedJobs.call(20_000, IN_FLIGHT, number -> till("kept", "key " + number).print("x", 500));
    await(client.close(), "the end of the session");
    host.stop();

    String bridge = start(host);
    assertThat(host.log()).contains("read the checkpoint");
    assertThat(await(till("forget-me", "a").print("a-secret-", 2), "a repeat")).isEqualTo("a-secret-a-secret-");
    assertThat(await(client.actor(Till.class, "forget-me").total(), "the total")).isZero();
    await(client.close(), "the end of the session");
    run("erase", "--at", bridge);
    host.signal("STOP"); // or its next checkpoint renames files while they are read
    for (Path file : filesOf(host)) {
      assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).as("%s", file)
          .matches(text -> !text.contains("a-secret-") && !text.contains("forget-me"));
    }
    host.signal("CONT");
    client = await(SharedObjects.connect(vertx, bridge, TestHost.KEY), "a connection");
    repeatAll();
    host.stop();

    TestHost copy = single("copy", JAVA);
    run("journal", "export", "export.jsonl", "--data", host.data().toString());
    run("journal", "import", "export.jsonl", "--data", copy.data().toString());
    start(copy);
    assertThatThrownBy(till("forget-me", "a").print("a-secret-", 2)::await).hasMessageContaining("was erased");
    repeatAll();
  }

  private void repeatAll() throws Exception {
    NumberedJobs.call(20_000, IN_FLIGHT, number -> till("kept", "key " + number).print("x", 500));
    assertThat(await(client.actor(Till.class, "kept").total(), "the total")).isEqualTo(20_000);
    await(client.close(), "the end of the session");
  }
}

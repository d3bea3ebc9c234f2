package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.RawClient;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.wire.AuthProof;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of every kind meet the same object, which lives in a Python worker. */
@ReleaseTest
@Tag("lane:clients") @Tag("python")
class HostedObjectsIT {
  private static final Path EXAMPLE = Path.of("examples/employees").toAbsolutePath();
  private static final Path TESTS = Path.of("src/test/python").toAbsolutePath();
  private static final long DEADLINE_S = 60;
  /** Until a client hears that the worker has been killed. */
  private static final long PROMPT_MS = 1_500;

  @TempDir
  static Path directory;

  @Closing
  private static Vertx vertx;
  private static String python;

  @BeforeAll
  static void start() throws Exception {
    vertx = Vertx.vertx();
    List<Pythons.Python> all = Pythons.all();
    python = all.get(all.size() - 1).executable();
  }

  private static TestHost host(String name) throws Exception {
    return TestHost.serve(Files.createDirectory(directory.resolve(name)));
  }

  private static String key(TestHost host) throws Exception {
    return Files.readString(Path.of(host.keyFile())).strip();
  }

  /** A client that knows nothing but frames of JSON. */
  private static RawClient bridgeClient(TestHost host) throws Exception {
    RawClient client = new RawClient(host.port("bridge"));
    byte[] challenge = client.challenge();
    byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
    client.prove(new JsonObject(), challenge, nonce, AuthProof.client(key(host).getBytes(), challenge, nonce));
    return client;
  }

  private static JsonObject call(Object... args) {
    return new JsonObject().put("op", args[0]).put("args", new JsonArray(Arrays.asList(args).subList(1, args.length)));
  }

  private static List<String> holdfast(TestHost host, String command, String... arguments) {
    return succeeded(host.run(command, arguments)).out();
  }

  interface EmployeeView {
    Future<Double> raiseSalary(int percent);
  }

  @Test
  void everybodyCallsTheSameBob() throws Exception {
    try (TestHost host = host("bob"); AttachedWorkers workers = AttachedWorkers.start(python, host, EXAMPLE, "staff",
        1); RawClient bridge = bridgeClient(host)) {
      assertThat(holdfast(host, "call", "--create", "Employee,args=[\"bob\",1000]", "bob", "raise_salary", "10"))
          .containsExactly("1100.0");
      assertThat(holdfast(host, "ls")).anyMatch(line -> line.contains("bob") && line.contains("Employee"));
      assertThat(bridge.ask("holdfast.object.bob", call("raise_salary", 10)).getJsonObject("body").getDouble("result"))
          .isEqualTo(1210.0);
      SharedObjects objects = await(SharedObjects.connect(vertx, host.at("bridge"), key(host)));
      assertThat(await(objects.existing(EmployeeView.class, "bob").raiseSalary(10))).isEqualTo(1331.0);
      assertThat(await(objects.describe("bob")).get("operations")).hasToString("['raise_salary']");
      try (CommandRun stock = CommandRun.program(Path.of("."), Map.of(), List.of(python, "-c", """
          import sys
          from multiprocessing.managers import BaseManager
          sys.path.insert(0, sys.argv[3])
          import staff
          BaseManager.register("bob")
          host, _, port = sys.argv[1].rpartition(":")
          client = BaseManager((host, int(port)), open(sys.argv[2], "rb").read().strip())
          client.connect()
          print(round(client.bob().raise_salary(10), 3))
          try:
              client.bob().raise_salary(60)
          except staff.NoBudget as refused:
              print(refused)
          """, host.at("python"), host.keyFile(), EXAMPLE.toString()))) {
        assertThat(stock.output(DEADLINE_S)).isEqualTo("1464.1\n60 % is too much for bob");
      }
      await(objects.drop("bob"));
      assertThat(holdfast(host, "ls")).noneMatch(line -> line.contains("bob"));
      await(objects.close());
    }
  }

  // ---------------------------------------------------------------- kill -9

  /** How the calls of one client ended. */
  private record Outcome(int done, long failedMs, String why, String afterwards) {
  }

  interface LedgerView {
    Future<String> note(String word);
  }

  private static Outcome javaClient(LedgerView ledger) throws Exception {
    int done = 0;
    while (true) {
      try {
        await(ledger.note("java-" + (done + 1)));
        done++;
      } catch (HoldfastException failed) {
        long now = System.currentTimeMillis();
        try {
          await(ledger.note("java-late"));
          return new Outcome(done, now, codeOf(failed), "no failure");
        } catch (HoldfastException again) {
          return new Outcome(done, now, codeOf(failed), codeOf(again));
        }
      }
    }
  }

  private static String codeOf(HoldfastException failed) {
    return failed.code().label();
  }

  private static Outcome bridgeClient(RawClient client, long incarnation) {
    int done = 0;
    while (true) {
      JsonObject answer = client.ask("holdfast.object.ledger", call("note", "bridge-" + (done + 1))
          .put("incarnation", incarnation));
      if ("err".equals(answer.getString("type"))) {
        return new Outcome(done, System.currentTimeMillis(), answer.getString("message"), client.ask(
            "holdfast.object.ledger", call("note", "bridge-late").put("incarnation", incarnation))
            .getString("message"));
      }
      done++;
    }
  }

  private static <T> CompletableFuture<T> inThread(Callable<T> code) {
    CompletableFuture<T> result = new CompletableFuture<>();
    new Thread(() -> {
      try {
        result.complete(code.call());
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    }).start();
    return result;
  }

  /** Calls the ledger, too, until each of these clients has called it twenty times. @return its process */
  private static ProcessHandle awaitCalls(SharedObjects objects, Path notes, String... clients) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
    while (true) {
      long process = ((IntValue) await(objects.call("ledger", "process"))).value();
      if (Files.exists(notes) && Files.readAllLines(notes).containsAll(Arrays.stream(clients)
          .map(client -> client + "-20").toList())) {
        return ProcessHandle.of(process).orElseThrow();
      }
      assertThat(System.nanoTime()).as("twenty calls of each client").isLessThan(end);
    }
  }

  @Test
  void whenTheWorkerIsKilledEachCallEndsSoonAndNothingRanTwice() throws Exception {
    Path notes = directory.resolve("notes.txt");
    try (TestHost host = host("kill"); AttachedWorkers workers = AttachedWorkers.start(python, host, TESTS, "hosted",
        1); RawClient bridge = bridgeClient(host)) {
      SharedObjects objects = await(SharedObjects.connect(vertx, host.at("bridge"), key(host)));
      DictValue options = DictValue.of("args", List.of(notes.toString()));
      long incarnation = await(objects.host().create("Ledger", Optional.of("ledger"), options)).incarnation();
      try (CommandRun stock = CommandRun.program(Path.of("."), Map.of(), List.of(python,
          TESTS.resolve("call_until_lost.py").toString(), host.at("python"), host.keyFile(), "ledger"))) {
        CompletableFuture<Outcome> java = inThread(() -> javaClient(objects.existing(LedgerView.class, "ledger")));
        CompletableFuture<Outcome> json = inThread(() -> bridgeClient(bridge, incarnation));
        ProcessHandle process = awaitCalls(objects, notes, "java", "bridge", "python");
        long killedMs = System.currentTimeMillis();
        process.destroyForcibly();

        String[] said = stock.output(DEADLINE_S).split(" ");
        Map<String, Outcome> outcomes = Map.of("java", java.get(DEADLINE_S, TimeUnit.SECONDS), "bridge",
            json.get(DEADLINE_S, TimeUnit.SECONDS), "python", new Outcome(Integer.parseInt(said[0]),
            Long.parseLong(said[1]), said[2], said[3]));
        List<String> noted = Files.readAllLines(notes);
        assertThat(new HashSet<>(noted)).as("nothing ran twice").hasSameSizeAs(noted);
        outcomes.forEach((client, outcome) -> {
          assertThat(outcome.failedMs() - killedMs).as("%s: %s", client, outcome).isBetween(0L, PROMPT_MS);
          // a proxy means the name, which is free soon afterwards; the bridge's client names the object
          String free = client.equals("bridge") ? "ObjectGone" : "NoSuchObject";
          assertThat(outcome.why()).as(client).containsAnyOf("Unknown", "ObjectGone", free);
          assertThat(outcome.afterwards()).as(client).containsAnyOf("ObjectGone", free);
          assertThat(noted).as("acknowledged to %s", client).contains(client + "-" + outcome.done())
              .doesNotContain(client + "-late", client + "-" + (outcome.done() + 2));
          if (!outcome.why().contains("Unknown")) {
            assertThat(noted).as("%s was told that it did not run", client)
                .doesNotContain(client + "-" + (outcome.done() + 1));
          }
        });
      }
      assertThat(await(objects.host().create("Ledger", Optional.of("ledger"), options)).created()).isTrue();
      await(objects.close());
    }
  }
}

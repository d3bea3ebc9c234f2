package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.cli.Dossier.FirstDossier;
import io.holdfast.cli.Dossier.SecondDossier;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.model.Wait;
import io.holdfast.overview.StoredCall;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A durable host with one {@link Dossier}, whose class is in Java or in Python. */
final class DossierHost {
  private static final String NAME = "dossier/1";
  private static final int POLL_MS = 5;

  private final Path directory;
  private final boolean isJava;
  private final Map<String, String> environment = new HashMap<>(PreflightHost.environment());
  private PreflightHost host;
  private AutoCloseable code = () -> { };
  private int version;
  private int fillings;

  DossierHost(Path directory, boolean isJava) throws IOException {
    this.directory = directory;
    this.isJava = isJava;
    environment.merge("PYTHONPATH", File.pathSeparator + Path.of("src/test/python/dossiers").toAbsolutePath(),
        String::concat);
    environment.put("PYTHONPYCACHEPREFIX", Path.of("target/pycache").toAbsolutePath().toString());
    Dossier.gate = directory.resolve("gate");
    host = new PreflightHost(directory, new JsonObject());
  }

  private static Class<? extends Dossier> classOf(int version) {
    return version == 1 ? Dossier.DossierInEuros.class : Dossier.DossierInCents.class;
  }

  void deploy(int next) throws Exception {
    if (next == version) {
      return;
    }
    undeploy();
    version = next;
    if (isJava) {
      String id = host.vertx.deployVerticle(Actors.of(classOf(next))
          .withTasks(Dossier.Errands.class, new Dossier.GatedErrands())).await();
      code = () -> host.vertx.undeploy(id).await();
      return;
    }
    CommandRun worker = CommandRun.program(directory, environment,
        List.of(PreflightHost.python(), "-c", """
            import sys, holdfast, dossier%d as code
            with holdfast.Manager("%s") as m:
                m.run_actors(code.Dossier)
                print("READY", flush=True)
                sys.stdin.read()
            """.formatted(next, host.address)));
    code = () -> {
      try (worker) {
        worker.endInput();
        worker.ended();
      }
    };
    worker.awaitLine("READY");
  }

  private void undeploy() throws Exception {
    code.close();
    code = () -> { };
    version = 0;
  }

  /** Returns what the command prints. It must succeed. */
  String run(String command) throws Exception {
    return runAlone(command + " --at " + host.address);
  }

  private String runAlone(String command) throws Exception {
    Ended ended = CommandRun.run(directory, environment, command.split(" "));
    assertThat(ended.code()).as("%s: %s", command, ended).isZero();
    return String.join("\n", ended.out());
  }

  String preflight(int next) throws Exception {
    return run("preflight --stored-only " + (isJava ? "--actors " + classOf(next).getName() + " --tasks "
        + Dossier.GatedErrands.class.getName() : "dossier" + next));
  }

  /** Goes on with a new host, which has no class yet. */
  String restore(String archive) throws Exception {
    String said = runAlone("backup restore " + archive + " --data restored/data");
    stop();
    host = new PreflightHost(directory.resolve("restored"), new JsonObject());
    run("resume all");
    return said;
  }

  /** Returns when the request that is meant to fail has failed. */
  void fill(String label) {
    assertThat(answerFor(label)).isEqualTo("ANSWERS-" + label);
    fillings++;
    while (calls().stream().filter(StoredCall::failed).map(StoredCall::id).distinct().count() < fillings) {
      host.vertx.timer(POLL_MS).await();
    }
  }

  /** The label is also the idempotency key. */
  String answerFor(String label) {
    return (version == 1 ? host.objects.idempotent(host.objects.actor(FirstDossier.class, "1"), label).fill(label)
        : host.objects.idempotent(host.objects.actor(SecondDossier.class, "1"), label).load(label))
        .recover(e -> e instanceof Failed failed ? Future.succeededFuture("ANSWERS-" + failed.type())
            : Future.failedFuture(e)).await();
  }

  private List<StoredCall> calls() {
    return host.objects.host().storedCalls(List.of("dossier"), "", 100).await().calls();
  }

  private List<String> textsOf(String key) {
    return host.objects.actor(FirstDossier.class, key).texts().await();
  }

  /** Returns the texts of all parts: what the class reads, what its calls write when they may run, and its answers. */
  List<String> drain() throws IOException {
    List<String> texts = new ArrayList<>(textsOf("1"));
    textsOf("slow"); // behind a message that was under way when it was dropped
    Files.createFile(Dossier.gate);
    while (!calls().isEmpty()) {
      host.objects.host().retryMessages(NAME, "").await();
      host.vertx.timer(POLL_MS).await();
    }
    texts.addAll(Files.readAllLines(Dossier.gate));
    texts.addAll(List.of(answerFor("early"), answerFor("late")));
    textsOf("1"); // confirms these answers
    return texts;
  }

  long versionOfState() {
    return host.objects.host().actorState(NAME, Optional.empty(), Wait.none()).await().version();
  }

  long versionOfEntry() {
    return host.objects.host().actorEntries(NAME, "fees", Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty(), Optional.empty(), false, 1).await().entries().get(0).version();
  }

  /** The bytes of all files of the first host. */
  String files() throws IOException {
    return contentOf(directory.resolve("data").toFile());
  }

  private static String contentOf(File file) throws IOException {
    File[] children = file.listFiles();
    if (children == null) {
      try {
        return Files.readString(file.toPath(), StandardCharsets.ISO_8859_1);
      } catch (NoSuchFileException replacedMeanwhile) {
        return "";
      }
    }
    StringBuilder all = new StringBuilder();
    for (File child : children) {
      all.append(contentOf(child));
    }
    return all.toString();
  }

  void stop() throws Exception {
    try {
      undeploy();
    } finally {
      host.close();
    }
  }
}

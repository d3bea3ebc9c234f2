package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.cli.VersionChange.Column;
import io.holdfast.cli.VersionSources.Subject;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crosses every {@link VersionChange} with every place where a value rests or travels. Version 1 of all classes stores
 * a value in each place, {@code holdfast preflight} judges version 2, and version 2 is deployed and reads them. Then
 * the same happens backwards.
 */
@LongTest
@Tag("lane:tools") @Tag("actor") @Tag("clients/python")
class VersionChangesIT {
  private static final List<String> WAITING = List.of("message", "reminder", "task", "outcome", "continuation");
  private static final int PYTHON_PARTS = 5;
  private static final String HELD_BACK = "held back";
  private static final String DECLINED = "declined: ";

  /** All classes of one version, in one language. */
  private interface Release {
    void deploy() throws Exception;

    void undeploy() throws Exception;

    Ended preflight() throws Exception;

    /** Has a program of this version call the running class, or read an item of its changes. */
    String asClient(Subject subject, String place, Value change) throws Exception;
  }

  @TempDir
  static Path directory;
  @Closing
  private static PreflightHost host;

  private final List<String> faults = new ArrayList<>();
  private List<Subject> subjects;

  @BeforeAll
  static void startHost() throws IOException {
    host = new PreflightHost(directory, JsonObject.of("declare", List.of("verdicts=dict", "changes=queue")));
  }

  @Test
  @ReleaseTest
  void javaReadsTheRightValueOrDeclinesAndPreflightHasSaidWhich() throws Exception {
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-parameters", "-proc:none", "-cp",
        System.getProperty("java.class.path"), VersionSources.writeJava(directory, 1).toString(),
        VersionSources.writeJava(directory, 2).toString())).isZero();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      subjects = Subject.all(true);
      thereAndBack(new JavaRelease(loader.loadClass("v1.Shop")), new JavaRelease(loader.loadClass("v2.Shop")));
    }
  }

  @ReleaseTest
  @Test
  void pythonReadsTheRightValueOrDeclinesAndPreflightHasSaidWhich() throws Exception {
    inPython(0);
  }

  @ReleaseTest
  @RepeatedTest(PYTHON_PARTS - 1)
  void pythonDoesSoForTheOtherChanges(RepetitionInfo part) throws Exception {
    inPython(part.getCurrentRepetition());
  }

  /** In parts, because the schema of each Python class has the tasks of all classes in its worker. */
  private void inPython(int part) throws Exception {
    List<Subject> all = Subject.all(false);
    subjects = all.subList(all.size() * part / PYTHON_PARTS, all.size() * (part + 1) / PYTHON_PARTS);
    try (PythonRelease first = new PythonRelease(1, subjects); PythonRelease second = new PythonRelease(2, subjects)) {
      thereAndBack(first, second);
    }
  }

  private void thereAndBack(Release first, Release second) throws Exception {
    first.deploy();
    replace(1, first, second);
    replace(2, second, first);
    assertThat(faults).withFailMessage(() -> String.join("\n", faults)).isEmpty();
  }

  private void replace(int version, Release old, Release next) throws Exception {
    List<String> waiting = subjects.stream()
        .flatMap(each -> WAITING.stream().map(place -> actor(each, version, place))).toList();
    List<String> resting = subjects.stream()
        .flatMap(each -> Stream.of(actor(each, version, "state"), actor(each, version, "entry"))).toList();
    List<String> all = Stream.concat(waiting.stream(), resting.stream()).toList();
    write(all);
    until("all calls being held back", () -> errors().keySet().containsAll(waiting));
    Map<String, String> reported = findings(next.preflight());

    next.deploy();
    old.undeploy();
    Map<String, String> verdicts = verdictsOfCalls(waiting);
    resting.forEach(actor -> verdicts.put(actor,
        verdict(host.objects.call(actor, "read").map(read -> JavaValues.toJava(read, String.class)))));
    List<String> changing = subjects.stream().map(each -> actor(each, version, "changes")).toList();
    Map<String, Value> changes = write(changing);
    for (Subject subject : subjects) {
      for (Column column : Column.values()) {
        for (String place : column.places) {
          String actor = actor(subject, version, place);
          judge(subject, column.isReadByClient() ? version : 3 - version, column, place, verdicts.containsKey(actor)
              ? verdicts.get(actor) : old.asClient(subject, place, changes.getOrDefault(actor, Value.none())),
              reported.remove(subject.type() + " " + place));
        }
      }
    }
    reported.forEach((cell, reason) -> faults.add("preflight has also reported " + cell + ": " + reason));
    forAll(Stream.concat(all.stream(), changing.stream()).toList(), VersionChangesIT::remove);
  }

  private static Future<?> remove(String actor) {
    HostOperations operations = host.objects.host();
    return !actor.contains("_state/") ? host.objects.call(actor, "drop")
        : operations.actorState(actor, Optional.empty(), Wait.ofMillis(0)).compose(state ->
            operations.mendState(actor, state.number(), List.of(), Optional.empty(), Optional.empty(), true));
  }

  private void judge(Subject subject, int reader, Column column, String place, String verdict, String reported) {
    if (!subject.isJava() && subject.change().name().equals("add_required") && reader == 2
        && (column == Column.STATE || column == Column.CHANGES)) {
      return; // there is no such change, because each attribute of a Python actor must have a default
    }
    char expected = subject.change().expected(reader, column, subject.isJava());
    boolean isAsExpected = switch (expected) {
      case VersionChange.RIGHT, VersionChange.DOUBTED -> verdict.equals("right");
      case VersionChange.DECLINES -> verdict.startsWith(DECLINED);
      default -> throw new IllegalArgumentException("the table has the unknown sign " + expected);
    };
    if (!isAsExpected || (reported == null) != (expected == VersionChange.RIGHT)) {
      faults.add("%s, %s read by version %d: expected '%c', preflight %s, and it was %s%s".formatted(subject.type(),
          place, reader, expected, reported == null ? "was silent" : "reported it", verdict,
          reported == null ? "" : " | " + reported));
    }
  }

  /** States have a type of their own, because an actor whose state is declined reads nothing else. */
  private static String actor(Subject subject, int version, String place) {
    return subject.type() + (Set.of("state", "changes").contains(place) ? "_state/" : "/") + version + "-" + place;
  }

  /** Returns the items that this has put into the queue of changes. */
  private static Map<String, Value> write(List<String> actors) {
    forAll(actors, actor -> actor.contains("_state/") ? host.objects.call(actor, "write")
        : host.objects.call(actor, "write", actor.substring(actor.indexOf('-') + 1)));
    Map<String, Value> changes = new HashMap<>();
    while (!actors.stream().filter(actor -> actor.contains("_state/")).allMatch(changes::containsKey)) {
      Value item = await(host.objects.call("changes", "get"));
      changes.put(JavaValues.toJava(item, StoredState.class).actor(), item);
    }
    return changes;
  }

  private static Map<String, String> findings(Ended preflight) {
    assertThat(preflight.out()).as("%s", preflight).hasSize(1);
    assertThat(preflight.code()).isEqualTo(1);
    return new JsonObject(preflight.out().get(0)).getJsonArray("findings").stream().map(JsonObject.class::cast)
        .filter(each -> !each.getString("reason").contains("if its unit has changed")) // a warning of a renamed number
        .collect(Collectors.toMap(each -> each.getString("type").replaceFirst("_(state|tasks)$", "") + " "
            + each.getString("place"), each -> each.getString("reason"), (one, other) -> one));
  }

  /** Waits until the new version has run or declined the call of each actor. */
  private static Map<String, String> verdictsOfCalls(List<String> actors) {
    Map<String, String> verdicts = new HashMap<>();
    until("a verdict on each call", () -> {
      Collection<FailedMessage> errors = errors().values();
      forAll(errors.stream().filter(call -> call.error().contains(HELD_BACK)).map(FailedMessage::actor).toList(),
          actor -> host.objects.host().retryMessages(actor, "").recover(why -> // the next poll retries a busy actor
              why instanceof Unavailable ? Future.succeededFuture(0) : Future.failedFuture(why)));
      verdicts.clear();
      errors.stream().filter(call -> !call.error().contains(HELD_BACK))
          .forEach(call -> verdicts.put(call.actor(), (call.waits() ? DECLINED : "failed: ") + call.error()));
      ((DictValue) await(host.objects.call("verdicts", "copy"))).entries().forEach((actor, verdict) ->
          verdicts.put(JavaValues.toJava(actor, String.class), JavaValues.toJava(verdict, String.class)));
      return verdicts.keySet().containsAll(actors);
    });
    return verdicts;
  }

  private static Map<String, FailedMessage> errors() {
    Map<String, FailedMessage> byActor = new HashMap<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      MessagePage page = await(host.objects.host().failedMessages("", after.get(), 1_000));
      page.messages().stream().filter(each -> !each.error().isEmpty()).forEach(each -> byActor.put(each.actor(), each));
      after = page.next();
    }
    return byActor;
  }

  private static void forAll(List<String> actors, Function<String, Future<?>> call) {
    await(Future.all(actors.stream().map(call).toList()));
  }

  private static String verdict(Future<String> read) {
    return await(read.otherwise(why -> DECLINED + why));
  }

  private static final class JavaRelease implements Release {
    private final Class<?> shop;
    private String deployment;

    JavaRelease(Class<?> shop) {
      this.shop = shop;
    }

    @Override
    public void deploy() throws Exception {
      deployment = await(host.vertx.deployVerticle((Actors) shop.getMethod("actors").invoke(null)));
    }

    @Override
    public void undeploy() {
      await(host.vertx.undeploy(deployment));
    }

    @Override
    public Ended preflight() throws Exception {
      return host.preflight(directory, "--json", "--classpath", ".", "--factory", shop.getName() + ".actors");
    }

    @Override
    public String asClient(Subject subject, String place, Value change) throws Exception {
      try {
        return verdict(((Future<?>) shop.getClassLoader().loadClass(shop.getName() + "$" + subject.javaClass())
            .getMethod("asClient", SharedObjects.class, String.class, Value.class)
            .invoke(null, host.objects, place, change)).map(String.class::cast));
      } catch (InvocationTargetException declined) {
        return DECLINED + declined.getCause();
      }
    }
  }

  private static final class PythonRelease implements Release, AutoCloseable {
    private final Path home;
    private final CommandRun process;

    PythonRelease(int version, List<Subject> subjects) throws IOException {
      home = VersionSources.writePython(directory, version, subjects);
      process = CommandRun.program(home, PreflightHost.environment(),
          List.of(PreflightHost.python(), "-c", "import shop; shop.obey('" + host.address + "')"));
    }

    private String tell(Object... command) throws Exception {
      process.type(ValueJson.toText(JavaValues.toValue(List.of(command))));
      return process.awaitLine("DONE ").substring("DONE ".length());
    }

    @Override
    public void deploy() throws Exception {
      tell("deploy");
    }

    @Override
    public void undeploy() throws Exception {
      tell("undeploy");
    }

    @Override
    public Ended preflight() throws Exception {
      return host.preflight(home, "--json", "shop");
    }

    @Override
    public String asClient(Subject subject, String place, Value change) throws Exception {
      return tell(subject.type(), place, change);
    }

    @Override
    public void close() {
      process.close();
    }
  }
}

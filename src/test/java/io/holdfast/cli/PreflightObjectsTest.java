package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.cli.PreflightOrders.Bank;
import io.holdfast.cli.PreflightOrders.ClosedBank;
import io.holdfast.cli.PreflightOrders.FirstActor;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.model.Formerly;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.value.Value;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code holdfast preflight} says about durable objects and singletons. */
class PreflightObjectsTest {
  private static final String OWN = PreflightObjectsTest.class.getName();
  private static final SharedVerticle BOB = SharedVerticle.durable("bob", Employee.class, Employee::new);

  @TempDir
  static Path directory;
  @Closing
  private static PreflightHost host;
  private static volatile Function<Vertx, List<?>> next;

  public static class Employee {
    private final List<Review> reviews = new ArrayList<>();
    private long salary = 1000;

    static class Review {
      private String grade = "good";
    }

    public long raise(int more) {
      reviews.add(new Review());
      return salary += more;
    }
  }

  public static class Retyped {
    private final List<Review> reviews = new ArrayList<>();
    private long salary;

    static class Review {
      private int grade;
    }
  }

  public static class Reduced {
    private final List<Employee.Review> reviews = new ArrayList<>();
  }

  public static class Renamed {
    private final List<Employee.Review> reviews = new ArrayList<>();
    private long pay;
  }

  public static class Marked {
    private final List<Employee.Review> reviews = new ArrayList<>();
    @Formerly("salary")
    private long pay;
  }

  public static class Numbered extends Employee {
    private static int nextId;
  }

  public static class Doubtful extends Renamed {
    private static int nextId;
    private final transient List<String> taken = new ArrayList<>();
    private final Employee deputy;

    Doubtful(Employee deputy) {
      this.deputy = deputy;
    }
  }

  public static class Unstorable {
    private final List<Object> notes = new ArrayList<>(List.of(new StringWriter()));
  }

  @StateVersion(1)
  public static class Tally implements StateForm<Tally.State> {
    private long count;

    public record State(long count) {}

    public long add() {
      return ++count;
    }

    @Override
    public State state() {
      return new State(count);
    }

    @Override
    public void restore(State state) {
      count = state.count;
    }
  }

  @BeforeAll
  static void storeObjects() throws IOException {
    for (String words : List.of("users add ana --key-file ana", "users allow ana bob reads")) {
      succeeded(CommandRun.run(directory, Map.of(), words.split(" ")));
    }
    host = new PreflightHost(directory, JsonObject.of("deploy", List.of("declared=" + Tally.class.getName()),
        "access", JsonObject.of("users", directory.resolve("conf/users.json").toString())));
    await(Future.all(Stream.of(BOB, SharedVerticle.singleton("tally", Tally.class, Tally::new),
        SharedVerticle.singleton("feed", Employee.class, Employee::new), Actors.of(FirstActor.class),
        SharedVerticle.ofPlain("plain", new Employee())).map(host.vertx::deployVerticle).toList()));
    await(Future.all(host.objects.call("bob", "raise", 1), host.objects.call("tally", "add"),
        host.objects.call("declared", "add"), host.objects.counter("visits").add(1),
        host.objects.call("order/1", "place", 1, 0)));
  }

  static List<?> next(Vertx vertx) {
    return next.apply(vertx);
  }

  static SharedVerticle one() {
    return BOB;
  }

  static Deployable[] array() {
    return new Deployable[] {BOB};
  }

  private static Ended preflight(Function<Vertx, List<?>> deployed, String... options) throws Exception {
    next = deployed;
    return host.preflight(directory, Stream.concat(Stream.of("--factory", OWN + ".next"), Stream.of(options))
        .toArray(String[]::new));
  }

  private static <T> T refuse() {
    throw new IllegalStateException("no database");
  }

  private static <T> Arguments durable(String name, Class<T> type, Supplier<T> factory, String severity, String says) {
    return Arguments.of(severity, says, SharedVerticle.durable(name, type, factory));
  }

  static Stream<Arguments> findings() {
    return Stream.of(
        durable("bob", Retyped.class, Retyped::new, "stuck", "its field reviews[].grade "),
        durable("bob", Employee.class, PreflightObjectsTest::refuse, "stuck", "its factory has thrown"),
        durable("bob", Tally.class, Tally::new, "stuck", "implement upgrade"),
        durable("tally", Employee.class, Employee::new, "stuck", "a StateForm has written it"),
        durable("feed", Unstorable.class, Unstorable::new, "stuck", "its field notes[] holds a java.io.StringWriter"),
        durable("visits", Employee.class, Employee::new, "stuck", "taken by an object of the type 'counter'"),
        durable("declared", Employee.class, Employee::new, "stuck", "taken by an object of the type 'tally'"),
        durable("bob", Renamed.class, Renamed::new, "stuck", "retired(\"salary\")"),
        durable("bob", Reduced.class, Reduced::new, "warning", "Reduced.salary"),
        durable("bob", Numbered.class, Numbered::new, "stuck", "without(\"nextId\")"),
        durable("plain", Employee.class, Employee::new, "warning", "starts afresh"),
        durable("eve", Employee.class, Employee::new, "note", "does not exist yet"),
        Arguments.of("stuck", "rise", SharedVerticle.durable("bob", Employee.class, Employee::new, "rise")),
        Arguments.of("warning", "ignores the stored state",
            SharedVerticle.singleton("bob", Employee.class, PreflightObjectsTest::refuse)));
  }

  @ParameterizedTest
  @MethodSource("findings")
  void eachFindingHasItsSeverityAndExitCode(String severity, String says, SharedVerticle changed) throws Exception {
    Ended ended = preflight(vertx -> List.of(changed), "--json");

    assertThat(ended.code()).as("%s", ended).isEqualTo(severity.matches("stuck|warning") ? 1 : 0);
    assertThat(new JsonObject(ended.out().get(0)).getJsonArray("findings")).singleElement()
        .isInstanceOfSatisfying(JsonObject.class, finding -> {
          assertThat(finding.getString("type")).isEqualTo(changed.recipe().orElseThrow().name());
          assertThat(finding.getString("reason")).contains(says);
          assertThat(finding.getString("severity")).isEqualTo(severity);
        });
  }

  @Test
  void actorsAndObjectsShareOneReportAndNothingChanges() throws Exception {
    Value before = await(host.objects.call("bob", "facts"));

    assertThat(succeeded(preflight(vertx -> List.of(SharedVerticle.durable("bob", Marked.class, Marked::new),
        Actors.of(FirstActor.class), Actors.of().withTasks(Bank.class, new ClosedBank()),
        SharedVerticle.singleton("tally", Tally.class, Tally::new),
        SharedVerticle.durable("declared", Tally.class, Tally::new),
        SharedVerticle.singleton("feed", Employee.class, PreflightObjectsTest::refuse),
        SharedVerticle.ofPlain("plain", new Employee())))).out())
        .contains("bob: 1 state fits", "declared: 1 state fits", "tally: 1 state fits",
            "feed: no stored values were found", "order: 1 state and 1 reminder fit")
        .anyMatch(line -> line.startsWith("bank: ")).noneMatch(line -> line.startsWith("plain"));
    assertThat(await(host.objects.call("bob", "facts"))).isEqualTo(before);
  }

  @Test
  void oneRunListsAllFieldsThatNeedADeclaration() throws Exception {
    Employee handed = new Employee();
    Ended ended = preflight(vertx -> List.of(
        SharedVerticle.durable("bob", Doubtful.class, () -> new Doubtful(handed))));

    assertThat(ended.code()).as("%s", ended).isEqualTo(1);
    assertThat(ended.text()).contains("field nextId ", "field taken ", "field deputy ", "retired(\"salary\")");
  }

  @Test
  void aNewObjectIsTriedToo() throws Exception {
    Ended ended = preflight(vertx -> List.of(SharedVerticle.durable("eve", Unstorable.class, Unstorable::new)));

    assertThat(ended.text()).contains("eve: note: ", "its field notes[] holds", "Found 1 problem.");
  }

  @Test
  void eachWarningFailsTheCommandUnlessItIsAccepted() throws Exception {
    Function<Vertx, List<?>> changed = vertx -> List.of(SharedVerticle.durable("bob", Reduced.class, Reduced::new),
        SharedVerticle.singleton("tally", Employee.class, Employee::new),
        SharedVerticle.durable("plain", Employee.class, Employee::new));
    Ended warned = preflight(changed);
    assertThat(warned.code()).isEqualTo(1);
    assertThat(warned.out()).endsWith("Found no problems and 3 warnings.");

    Stream<String> advice = warned.out().stream().filter(line -> line.contains("--accept "))
        .flatMap(line -> Stream.of(line.substring(line.indexOf("--accept ")).split(" ")));
    assertThat(succeeded(preflight(changed, advice.toArray(String[]::new))).out()).endsWith("Found no problems.");
  }

  @Test
  void aUserNeedsOnlyToReadTheObject() throws Exception {
    assertThat(succeeded(preflight(vertx -> List.of(BOB, SharedVerticle.singleton("tally", Tally.class, Tally::new)),
        "--user", "ana", "--authkey-file", "ana")).text()).contains("bob: 1 state fits",
            "tally: not checked: ", "user 'ana' may not", "Found no problems, but not everything was checked.");
  }

  @Test
  void aFactoryHasAContextAndItsTimersNeverFire() throws Exception {
    List<Long> fired = new CopyOnWriteArrayList<>();

    succeeded(preflight(vertx -> List.of(SharedVerticle.durable("bob", Employee.class, () -> {
      Vertx.currentContext().owner().setPeriodic(1, fired::add);
      CompletableFuture<Long> later = new CompletableFuture<>();
      host.vertx.setTimer(20, later::complete);
      later.join(); // the first timer is due
      return new Employee();
    }), SharedVerticle.singleton("tally", Tally.class, Tally::new))));
    assertThat(fired).isEmpty();
  }

  @Test
  void aHookNeverRuns() throws Exception {
    List<Employee> hooked = new CopyOnWriteArrayList<>();

    succeeded(preflight(vertx -> List.of(BOB.afterRestore(Employee.class, hooked::add))));
    assertThat(hooked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "array"})
  void theFactoryMayReturnOneObjectOrAnArray(String method) throws Exception {
    assertThat(succeeded(host.preflight(directory, "--factory", OWN + "." + method)).out())
        .containsExactly("bob: 1 state fits", "Found no problems.");
  }

  @Test
  void aFactoryWithNothingToCheckIsRefused() throws Exception {
    assertThat(preflight(vertx -> List.of(SharedVerticle.ofPlain("plain", new Employee()))).onlyError())
        .contains("give the code that you are about to deploy");
    assertThat(preflight(vertx -> List.of(BOB, "bob")).onlyError()).contains("it has returned a java.lang.String");
    assertThat(preflight(vertx -> Arrays.asList(BOB, null)).onlyError()).contains("it has returned null");
  }
}

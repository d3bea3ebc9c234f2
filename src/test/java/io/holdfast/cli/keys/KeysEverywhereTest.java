package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.NodeProgram;
import io.holdfast.cli.keys.Bank.AccountView;
import io.holdfast.cli.keys.Bank.BlockingAccount;
import io.holdfast.cli.keys.Bank.Level;
import io.holdfast.cli.keys.Bank.MarkedAccount;
import io.holdfast.cli.keys.Bank.Overdrawn;
import io.holdfast.cli.keys.Bank.Payroll;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Formerly;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateForm;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The objects of {@code perKey}, as all clients and commands see them. No test changes those of the type "known". */
@LongTest
class KeysEverywhereTest {
  private static final Instant OPENED = Instant.parse("2026-03-01T10:00:00Z");

  @TempDir
  static Path directory;
  @Closing
  private static BankHost host;
  private static SharedObjects objects;
  private static volatile SharedVerticle next;

  @BeforeAll
  static void storeAccounts() throws IOException {
    host = new BankHost(directory, "data");
    objects = host.objects;
    host.deploy(Bank.accounts("known"));
    // As text, the decimals, times and durations have other orders.
    open("known/a", "8001", "9.5", OPENED.plusMillis(500), Level.BASIC);
    open("known/b", "8002", "100", OPENED, Level.GOLD_PLUS);
    open("known/c", "8003", "20.25", OPENED.plusSeconds(1), Level.BASIC);
    await(account("known/b").pay(7, "tea"));
    await(account("known/d").pay(1));
  }

  private static AccountView account(String name) {
    return objects.existing(AccountView.class, name);
  }

  private static void open(String name, String zipCode, String creditLine, Instant at, Level level) {
    await(account(name).open(zipCode, new BigDecimal(creditLine), at, level));
  }

  private static String refusalOf(String command) {
    Ended ended = host.run(command);
    assertThat(ended.code()).as("%s", ended).isEqualTo(1);
    return ended.text();
  }

  private static String keysOf(String search) {
    return host.out("state " + search).lines().map(line -> new JsonObject(line).getString("key"))
        .collect(Collectors.joining());
  }

  // ---------------------------------------------------------------- callers

  @Test
  void javaCallsOverTheBridge() {
    assertThat(await(account("account/java").pay(5))).isEqualTo(5);
    assertThat(await(account("account/java").pay(1, "tea"))).isEqualTo(6);
    BlockingAccount blocking = objects.blocking().existing(BlockingAccount.class, "account/java");
    assertThatThrownBy(() -> blocking.pay(-9)).isInstanceOf(Overdrawn.class).hasMessage("only 6 left");
    assertThat(blocking.pay(1, "milk")).isEqualTo(7);
    assertThat(await(objects.actor(MarkedAccount.class, "a/%41*").ownerName())).isEqualTo("a/%41*");
    assertThat(await(objects.call("counter/java", "add", "a"))).isEqualTo(Value.of("a"));
    assertThat(await(objects.counter("java").add(2))).isEqualTo(2);
  }

  @Test
  void eachPythonClientCalls() throws IOException {
    assertThat(PythonScript.run(PythonScript.assumeForClient(), Map.of("PYTHONPATH", "clients/python"),
        Path.of("src/test/resources/keys/callers.py"), host.bridge, host.python, TestHost.KEY))
        .containsExactly("all answers fit");
  }

  @Test
  void nodeCalls() throws Exception {
    assertThat(NodeProgram.run("src/test/resources/keys/callers.mjs", host.bridge, TestHost.KEY))
        .containsExactly("all answers fit");
  }

  @Test
  void httpCalls() throws Exception {
    String web = "/api/actors/account/web/";
    assertThat(host.request(web + "pay", "{\"amount\":5,\"note_text\":\"tea\"}")).isEqualTo("200 {\"result\":5}");
    assertThat(host.request(web + "pay", "[-9]")).startsWith("422 ").contains("only 5 left");
    assertThat(host.request(web + "pay", "[1,2,3]")).startsWith("400 ").contains("pay(long,String)");
    host.request(web + "open", "[\"1\",1234.1000000000000000010,\"2026-03-01T10:00:00Z\",\"gold_plus\"]");
    assertThat(host.request(web + "credit_line", "[]")).isEqualTo("200 {\"result\":\"1234.1000000000000000010\"}");
    assertThat(host.request(web + "state", null)).contains("\"balance\":5");
    assertThat(host.request("/api/actors/account/-/owner_name?key=a%2F%25*", "[]")).endsWith("\"a/%*\"}");
    assertThat(host.request("/api/actors/queue/web/add", "[\"a\"]")).isEqualTo("200 {\"result\":\"a\"}");
    assertThat(host.request("/api/totals/known?sum=creditLine", null)).contains("\"creditLine\":\"129.75\"");
  }

  @Test
  void aRepeatMayGiveItsArgumentsInAnotherForm() throws Exception {
    assertThat(await(objects.idempotent(account("account/once"), "java").pay(1))).isEqualTo(1);
    assertThat(host.out("call --idempotency-key java account/once pay 1")).isEqualTo("1");
    for (String arguments : List.of("[5]", "{\"amount\":5}")) {
      assertThat(host.request("/api/actors/account/once/pay", arguments, "Idempotency-Key", "web"))
          .isEqualTo("200 {\"result\":6}");
    }
  }

  @Test
  void aUserWhoMayReadCallsOnlyTheMethodsThatRead() {
    String asAna = " --user ana --authkey-file ana";
    assertThat(host.out("call account/ana balance" + asAna)).isEqualTo("0");
    assertThat(refusalOf("call account/ana pay 1" + asAna)).contains("Denied");
  }

  @Test
  void aScheduleCallsAKeyWhichPublishesToATopic() {
    await(objects.schedule("plan").after("end", 1, ObjectCall.of("offer/7", "expire")));
    until("the end of the offer", () -> await(objects.state("offer/7", Map.class)).exists());
    assertThat(host.out("call offers read 1 10 0")).contains("7 has expired");
    await(HostInside.extension(Host.of(host.vertx).orElseThrow()).unloadAll());
    assertThat(await(objects.call("offer/7", "expire"))).as("the second message").isEqualTo(Value.of(2));
    assertThat(host.out("state offer/7")).isEqualTo("{\"key\":\"7\",\"isClosed\":true}");
  }

  @Test
  void anActorSendsMessagesToAKeyByItsNameAndThroughAView() {
    await(objects.actor(Payroll.class, "may").run("employee"));
    until("both payments", () -> await(account("account/employee").balance()) == 105);
  }

  // ---------------------------------------------------------------- searches

  @ParameterizedTest
  @CsvSource({"--where ownerName=b, b", "--where owner_name=b, b", "--where paymentCount>0, bd",
    "--where homeAddress.zipCode=8002, b", "--where postAddress.zipCode=8002, b", "--where postAddress=null, d",
    "--where creditLine>20, bc", "--where creditLine=9.50, a", "--where openedAt>2026-03-01T10:00:00.2Z, ac",
    "--where dueDate>=2026-03-01, abc", "--where grace>10h, bc", "--where level=gold_plus, b", "--where notes=tea, b",
    "--where roles=role8002, b", "--where limits.perDay=100, b", "--where cards.7=card8002, b",
    "--where nickName=nick8002, b", "--where nickName=null, d", "--where earlier.zipCode=old8002, b",
    "--order-by creditLine, dacb", "--order-by openedAt, bacd", "--order-by=-grace, bcad"})
  void aSearchComparesFieldsAsTheyAreDeclared(String options, String keys) {
    assertThat(keysOf("known/ " + options)).isEqualTo(keys);
  }

  @ParameterizedTest
  @CsvSource({"--where homeAddress.zip=1, there it has zipCode", "--where level=SILVER, GOLD_PLUS",
    "--order-by roles, cannot sort", "--sum ownerName, cannot add up"})
  void aSearchThatCannotBeMeantIsRefused(String options, String says) {
    assertThat(refusalOf("state known/ " + options)).contains(says);
  }

  record Place(String zipCode) {
  }

  record Seen(String ownerName, long paymentCount, Place postAddress, BigDecimal creditLine, Instant openedAt,
      Duration grace, Level level, Set<String> roles, Map<Integer, String> cards, Optional<String> nickName,
      List<Place> earlier) {
  }

  @Test
  void javaReadsPagesAndTotalsIntoRecords() {
    ActorSearch<Seen> search = objects.states("known/", Seen.class).where("creditLine", ">", 1).orderBy("-creditLine");
    ActorPage<Seen> first = await(search.page(1));

    assertThat(first.states().get(0).state()).isEqualTo(new Seen("b", 1, new Place("8002"), new BigDecimal("100"),
        OPENED, Duration.ofHours(100), Level.GOLD_PLUS, Set.of("role8002"), Map.of(7, "card8002"),
        Optional.of("nick8002"), List.of(new Place("old8002"))));
    assertThat(await(search.page(5, first.next().orElseThrow())).states()).extracting(ActorState::key)
        .containsExactly("c", "a");
    assertThat(await(objects.states("known/", Seen.class).where("level", Level.BASIC).totals("creditLine"))
        .sum("creditLine")).isEqualTo(new BigDecimal("29.75"));
    assertThat(await(objects.state("known/d", Seen.class)).state().nickName()).isEmpty();
    assertThat(failureOf(objects.mend("known/b", Seen.class, same -> same))).hasMessageContaining("as a Map");
  }

  public static class Person {
    private final List<Person> friends = new ArrayList<>();
    private final List<Object> things = new ArrayList<>();
    private String name = "";

    public void meet(int people) {
      for (int i = 0; i < people; i++) {
        friends.add(new Person());
        friends.get(i).name = "p" + i;
      }
      friends.forEach(each -> each.friends.addAll(friends));
      things.add(things);
    }
  }

  @Test
  void aSearchFollowsCyclesUpToALimit() {
    host.deploy(SharedVerticle.perKey("person", Person.class, key -> new Person()));
    await(objects.call("person/a", "meet", 6));

    assertThat(keysOf("person/ --where friends.friends.friends.name=p5")).isEqualTo("a");
    assertThat(refusalOf("state person/ --where " + "friends.".repeat(7) + "name=p5")).contains("too often");
    assertThat(refusalOf("state person/ --where things=1")).contains("too often");
  }

  public static class Formed implements StateForm<Formed.Sum> {
    public record Sum(BigDecimal grandTotal) {
    }

    private BigDecimal total = BigDecimal.ZERO;

    public void add(BigDecimal more) {
      total = total.add(more);
    }

    @Override
    public Sum state() {
      return new Sum(total);
    }

    @Override
    public void restore(Sum state) {
      total = state.grandTotal;
    }
  }

  @Test
  void aStateFormIsSearchedAndEditedByItsRecord() {
    host.deploy(SharedVerticle.perKey("formed", Formed.class, key -> new Formed()));
    Stream.of("9", "10").forEach(key -> await(objects.call("formed/" + key, "add", new BigDecimal(key))));
    host.out("state formed/9 --set grand_total=10.50");

    assertThat(keysOf("formed/ --where grandTotal>1 --order-by=-grandTotal")).isEqualTo("910");
    assertThat(await(objects.state("formed/9", Formed.Sum.class)).state().grandTotal()).isEqualTo("10.50");
  }

  // ---------------------------------------------------------------- operators

  @Test
  void theCommandLineReadsArgumentsAsTheirParametersAreDeclared() {
    host.out("call account/typed open 8001 1234567890123456.70 2026-05-05T10:00Z gold_plus");
    assertThat(host.out("call account/typed credit_line").toString()).contains("1234567890123456.70");
    host.out("call account/typed drop");
  }

  @Test
  void anEditIsReadAsTheFieldIsDeclaredAndNeverMissesSilently() {
    open("account/edited", "1", "1", OPENED, Level.BASIC);
    try (CommandRun following = host.start("state account/edited --follow --limit 2")) {
      following.awaitLine("{");
      host.out("state account/edited --set balance=7 --set level=gold_plus --set openedAt=2026-05-05T10:00Z");
      assertThat(succeeded(following.ended()).out().get(1)).contains("GOLD_PLUS", "2026-05-05T10:00:00Z");
    }
    assertThat(refusalOf("state account/edited --set balanse=8")).contains("it has balance");
    assertThat(refusalOf("state account/edited --replace {\"balanse\":8}")).contains("it has balance");
    assertThat(refusalOf("state account/edited --set cards.7=x")).contains("set the whole field");
    assertThat(await(account("account/edited").balance())).isEqualTo(7);
  }

  @Test
  void aRevertTakesBackTheWholeState() {
    Instant start = Instant.now();
    until("the next millisecond", () -> System.currentTimeMillis() > start.toEpochMilli() + 1);
    await(account("account/undone").pay(1));
    await(account("account/undone").pay(50, "faulty"));
    open("account/undone", "1", "1", OPENED, Level.BASIC);
    assertThat(host.out("history account/undone")).contains("balance 1 -> 51");
    String revert = "revert account/undone --time " + start + " --changed-by open --before-first --yes";

    host.out(revert + " --only creditLine");
    assertThat(host.out("state account/undone")).contains("\"creditLine\":\"0\"", "\"openedAt\":\"2026");
    host.out(revert);
    assertThat(await(objects.call("account/undone", "opened_at"))).isEqualTo(Value.none());
    assertThat(await(account("account/undone").balance())).isEqualTo(51);
  }

  public static class Rated extends Bank.Tally {
    private int stars = 3;
  }

  @Test
  void aSearchForANewFieldAsksForTheMigrationThatStoresIt() {
    String first = host.deploy(SharedVerticle.perKey("rated", Bank.Tally.class, key -> new Bank.Tally()));
    await(objects.call("rated/a", "add", "x"));
    await(host.vertx.undeploy(first));
    host.deploy(SharedVerticle.perKey("rated", Rated.class, key -> new Rated()));

    assertThat(refusalOf("state rated/ --where stars=3")).contains("Run 'holdfast migrate rated/'");
    assertThat(host.out("migrate rated/ --dry-run")).contains("1 state fits");
    assertThat(host.out("migrate rated/")).contains("States stored anew: 1");
    assertThat(keysOf("rated/ --where stars=3")).isEqualTo("a");
  }

  public static class Regraded {
    private Grade level;
    private Unused helper;

    enum Grade { BASIC, @Formerly("GOLD_PLUS") TOP }

    static class Unused {
      static final Object NEEDS_A_DATABASE = List.of().get(0);
    }
  }

  @Test
  void aSearchKnowsRenamedConstantsAndInitializesNoClass() {
    String first = host.deploy(Bank.accounts("graded"));
    open("graded/a", "1", "1", OPENED, Level.GOLD_PLUS);
    await(host.vertx.undeploy(first));
    host.deploy(SharedVerticle.perKey("graded", Regraded.class, key -> new Regraded()));

    assertThat(keysOf("graded/ --where level=TOP")).isEqualTo("a");
  }

  @Test
  void toolsShowKeysAsActors() throws Exception {
    assertThat(host.out("ls known/")).contains("known/a", "known/d");
    assertThat(host.out("call known/a describe")).contains("\"key\":\"a\"", "pay(long,String)");
    assertThat(host.out("top --once")).containsPattern("\nknown +4 ");
    assertThat(host.request("/metrics", null)).contains("holdfast_actors{type=\"known\"} 4");
    assertThat(host.request("/api/openapi.json", null)).contains("/api/actors/known/{key}/credit_line");
    assertThat(succeeded(host.run("types known")).text()).contains("credit_line(): ", "pay(...args: unknown[])");
  }

  private static boolean isOnDisk(String text) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void backupsAndExportsHaveTheKeysButNothingThatWasErased() throws IOException {
    await(account("account/forgotten").pay(1, "a private note"));
    await(objects.drop("account/forgotten"));
    assertThat(isOnDisk("a private note")).isTrue();
    host.out("erase");
    assertThat(isOnDisk("a private note")).isFalse();
    host.out("backup run archive --once");
    host.out("journal export export.jsonl");

    for (String command : List.of("backup restore archive --data restored",
        "journal import export.jsonl --classes io.holdfast.cli.keys --data new")) {
      succeeded(CommandRun.run(directory, Map.of(), command.split(" ")));
      try (BankHost other = new BankHost(directory, command.replaceAll(".* ", ""))) {
        other.deploy(Bank.accounts("known"));
        assertThat(other.out("state known/b")).isEqualTo(host.out("state known/b"));
        assertThat(other.out("call known/b pay 1")).isEqualTo("8");
        assertThat(other.out("ls account/")).doesNotContain("forgotten");
      }
    }
  }

  public static class Envelope {
    private Object content;

    static class Letter {
    }

    static class Intruder {
    }

    public void fill() {
      content = new Letter();
    }
  }

  @Test
  void neitherAnEditNorAnImportChoosesAClassThatNobodyHasAdmitted() throws IOException {
    String intruder = Envelope.Intruder.class.getName();
    try (BankHost own = new BankHost(directory, "envelopes")) {
      own.deploy(SharedVerticle.perKey("envelope", Envelope.class, key -> new Envelope()));
      await(own.objects.call("envelope/a", "fill"));
      assertThat(own.run("state envelope/a --set content={\"@class\":\"" + intruder + "\"}").text())
          .contains("cannot add a Java class");
      own.out("journal export envelopes.jsonl");
    }
    String letter = Envelope.Letter.class.getName();
    Files.writeString(directory.resolve("edited.jsonl"),
        Files.readString(directory.resolve("envelopes.jsonl")).replace(letter, intruder));

    assertThat(imported("envelopes.jsonl").text()).contains("Envelope$Letter", "--classes");
    assertThat(imported("edited.jsonl --classes " + letter).text()).contains("Envelope$Intruder", "--classes");
    succeeded(imported("envelopes.jsonl --classes shop,io.holdfast.cli"));
  }

  private static Ended imported(String arguments) {
    return CommandRun.run(directory, Map.of(), ("journal import --data admitted " + arguments).split(" "));
  }

  // ---------------------------------------------------------------- preflight

  static SharedVerticle next() {
    return next;
  }

  private static Ended preflight(SharedVerticle changed) {
    next = changed;
    return host.run("preflight --factory " + KeysEverywhereTest.class.getName() + ".next");
  }

  public static class Reduced {
    private static int nextId;
    private Tier level;

    enum Tier { BASIC }
  }

  public static class Unstorable {
    private final List<Object> notes = new ArrayList<>(List.of(new StringWriter()));
  }

  public static class Listened {
    public void listen(Consumer<String> listener) {
      listener.accept("");
    }
  }

  @Test
  void preflightTriesEachKeyWithItsOwnInstanceAndRunsNoHook() {
    List<String> made = new ArrayList<>();
    Ended same = preflight(SharedVerticle.perKey("known", Bank.Account.class, key -> {
      made.add(key);
      return new Bank.Account(key);
    }).afterRestore(Bank.Account.class, account -> made.add("hook")));

    assertThat(succeeded(same).out()).containsExactly("known: 4 states fit", "Found no problems.");
    assertThat(made).endsWith("a", "b", "c", "d").doesNotContain("hook");
  }

  @Test
  void preflightFindsWhatWouldGoWrong() {
    SharedVerticle undeclared = SharedVerticle.perKey("known", Reduced.class, key -> new Reduced());
    assertThat(preflight(undeclared).text()).contains("without(\"nextId\")");
    Ended reduced = preflight(undeclared.without("nextId"));
    assertThat(reduced.code()).isEqualTo(1);
    assertThat(reduced.text()).contains("3 states fit", "(known/b)", "its field level has stored a constant",
        "lacks the stored field Reduced.balance");

    assertThat(preflight(SharedVerticle.perKey("known", Listened.class, key -> new Listened())).text())
        .contains("hosts would refuse it", "takes a listener", "Found 1 problem");
    assertThat(succeeded(preflight(Bank.accounts("other"))).text()).contains("does not have this type");
    assertThat(preflight(SharedVerticle.perKey("other", Unstorable.class, key -> new Unstorable())).text())
        .contains("holds a java.io.StringWriter", "Found 1 problem");
    assertThat(succeeded(preflight(SharedVerticle.perKey("other", Bank.Tally.class, key -> {
      throw new IllegalArgumentException("no UUID");
    }))).text()).contains("no UUID", "not everything was checked");
  }
}

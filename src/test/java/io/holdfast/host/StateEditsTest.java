package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable object logs edits, and all readers get whole states. {@code ClassesWorkload} has it on voters. */
class StateEditsTest {
  @TempDir
  private Path data;

  public record Account(String owner, long balance, boolean open) {
  }

  public static class Bank {
    long payments;
    final Map<String, Account> accounts = new HashMap<>();

    public void open(int from, int count) {
      for (int n = from; n < from + count; n++) {
        accounts.put("account-" + n, new Account("Zoë 😀 \uD800 " + n, 0, true));
      }
    }

    public long pay(List<Integer> numbers, long amount) {
      numbers.forEach(n -> accounts.compute("account-" + n,
          (same, its) -> new Account(its.owner, its.balance + amount, true)));
      return ++payments;
    }

    public void remove(int number) {
      accounts.remove("account-" + number);
    }

    public List<Long> totals() {
      return List.of(payments, (long) accounts.size(), accounts.values().stream().mapToLong(Account::balance).sum());
    }
  }

  @StateVersion(1)
  public static class FormBank extends Bank implements StateForm<FormBank.State> {
    public record State(long payments, Map<String, Account> accounts) {
    }

    @Override
    public State state() {
      return new State(payments, accounts);
    }

    @Override
    public void restore(State state) {
      payments = state.payments;
      accounts.clear();
      accounts.putAll(state.accounts);
    }
  }

  private static KeptHost withBank(KeptHost host, boolean hasForm) {
    await(host.host().vertx().deployVerticle(hasForm ? SharedVerticle.durable("bank", FormBank.class, FormBank::new)
        : SharedVerticle.durable("bank", Bank.class, Bank::new)));
    return host;
  }

  private static List<String> facts(Path data) throws IOException {
    List<String> facts = new ArrayList<>();
    try (StoppedJournal journal = StoppedJournal.open(data.resolve("journal"))) {
      journal.replay(Map.of(), record -> {
        if (record instanceof StoredRecord.Turn turn) {
          turn.facts().forEach(fact -> facts.add(new String(fact, UTF_8)));
        }
      }, read -> { });
    }
    return facts.stream().filter(fact -> fact.startsWith("[\"state_")).toList();
  }

  private static Value totals(long payments, long accounts, long sum) {
    return Value.from(List.of(payments, accounts, sum));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeOfFewEntriesIsSmallAndSurvivesARestartAndAnExport(boolean hasForm) throws IOException {
    try (KeptHost host = withBank(KeptHost.start(data), hasForm)) {
      host.call("bank", "open", 0, 7_000);
      host.call("bank", "pay", List.of(3_500), 1);
      host.call("bank", "pay", List.of(3_500), 1_000_000);
      host.call("bank", "open", 7_000, 1);
      host.call("bank", "remove", 12);
      host.call("bank", "pay", List.of(1, 900, 2_222, 4_321, 6_999), 10);
    }
    List<String> facts = facts(data);
    assertThat(facts).hasSize(7);
    assertThat(facts.get(1).length()).isGreaterThan(400_000);
    assertThat(facts.stream().skip(2).map(String::length)).allMatch(length -> length < 1_000);

    String export = JournalExportTest.export(data, true);
    assertThat(export.lines().filter(line -> line.startsWith("{\"fact\":[\"state_")).map(line -> line.substring(0, 23)))
        .containsExactly("{\"fact\":[\"state_became\"");
    JournalExportTest.importInto(data.resolve("imported"), export.getBytes(UTF_8));
    for (Path each : List.of(data, data.resolve("imported"))) {
      for (int restarts = 0; restarts < 2; restarts++) {
        try (KeptHost host = withBank(KeptHost.start(each), hasForm)) {
          assertThat(host.call("bank", "totals")).isEqualTo(totals(3 + 2 * restarts, 7_000, 1_000_051 + 2 * restarts));
          host.call("bank", "pay", List.of(5), 1);
          host.call("bank", "pay", List.of(6), 1);
        }
      }
    }
  }

  @Test
  void editsContinueASnapshotThatWasWrittenBetweenThem() throws IOException {
    JournalOptions options = new JournalOptions(data.resolve("journal")).setSnapshotBytes(1).setSnapshotRecords(20);
    long[] payments = {0};
    try (KeptHost host = withBank(KeptHost.start(options), false)) {
      host.call("bank", "open", 0, 100);
      until("a snapshot", () -> host.call("bank", "pay", List.of(7), 1).equals(Value.of(++payments[0]))
          && hasSnapshot());
      host.call("bank", "pay", List.of(8), 1);
    }
    try (KeptHost host = withBank(KeptHost.start(data), false)) {
      assertThat(host.call("bank", "totals")).isEqualTo(totals(payments[0] + 1, 100, payments[0] + 1));
    }
  }

  @Test
  void editsContinueAfterARedeploymentAndARefusedCall() throws IOException {
    try (KeptHost host = KeptHost.start(data)) {
      Vertx vertx = host.host().vertx();
      String first = await(vertx.deployVerticle(SharedVerticle.durable("bank", Bank.class, Bank::new)));
      host.call("bank", "open", 0, 100);
      host.call("bank", "pay", List.of(7), 1);
      await(vertx.undeploy(first));
      withBank(host, false).call("bank", "pay", List.of(8), 1);
      assertThatThrownBy(() -> host.call("bank", "open", 100, 20_000)).hasStackTraceContaining("taken back");
      host.call("bank", "pay", List.of(9), 1);
    }
    assertThat(facts(data)).last().asString().startsWith("[\"state_edited");
    try (KeptHost host = withBank(KeptHost.start(data), false)) {
      assertThat(host.call("bank", "totals")).isEqualTo(totals(3, 100, 3));
    }
  }

  private boolean hasSnapshot() {
    try (Stream<Path> all = Files.list(data.resolve("journal/raft/686f6c64-6661-7374-0000-000000000000/sm"))) {
      return all.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
    } catch (IOException notYet) {
      return false;
    }
  }

  @Test
  void aWatcherGetsEachWholeState() {
    try (KeptHost host = withBank(KeptHost.start(data), false)) {
      host.call("bank", "open", 0, 100);
      Value next = ((DictValue) host.call("bank", "facts", 0, 10, 0)).get("next");
      host.call("bank", "pay", List.of(7), 1);
      host.call("bank", "pay", List.of(8), 1);
      List<Value> told = ((ListValue) ((DictValue) host.call("bank", "facts", next, 10, 0)).get("facts")).items();
      assertThat(told).hasSize(2);
      for (int i = 0; i < 2; i++) {
        DictValue fact = (DictValue) told.get(i);
        DictValue state = (DictValue) ((DictValue) fact.get("parts")).get("state");
        assertThat(fact.get("fact")).isEqualTo(Value.of("state_became"));
        assertThat(fact.get("number")).isEqualTo(Value.of(((IntValue) next).value() + i));
        assertThat(state.get("payments")).isEqualTo(Value.of(i + 1));
        assertThat(((DictValue) state.get("accounts")).entries()).hasSize(100);
      }
    }
  }

  @Test
  void aRegisteredClassLogsWholeStatesBecauseToolsMayLackIt() throws IOException {
    try (KeptHost host = KeptHost.start(data)) {
      host.host().register(ObjectType.ofPlainClass("form_bank", FormBank.class, Set.of()));
      host.make("form_bank", "bank").call("bank", "open", 0, 100);
      host.call("bank", "pay", List.of(7), 1);
    }
    assertThat(facts(data)).hasSize(3).allMatch(fact -> fact.startsWith("[\"state_became"));
  }
}

package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.NodeProgram;
import io.holdfast.cli.keys.Bank.AccountView;
import io.holdfast.cli.keys.Bank.MarkedAccount;
import io.holdfast.cli.keys.Bank.Overdrawn;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.Together;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Internal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches over keys and durable objects, and their idempotency keys, from each kind of client. */
@LongTest
class ClientBatchesTest {
  @TempDir
  static Path directory;
  @Closing
  private static BankHost host;
  private static SharedObjects objects;

  public record Line(String sku, int count) {
  }

  public static class Order {
    private final List<String> notes = new ArrayList<>();

    public int note(int number) {
      notes.add("int " + number);
      return notes.size();
    }

    public int note(long number) {
      notes.add("long " + number);
      return notes.size();
    }

    public Line add(Line line) {
      notes.add(line.sku());
      return new Line(line.sku(), line.count() + 1);
    }

    public Order confirm() {
      notes.add("confirmed");
      return this;
    }

    public void cancel(long item) {
      notes.add("cancelled " + item);
    }

    public void release() {
      notes.add("released");
    }

    public List<String> notes() {
      return notes;
    }

    @Internal
    public void forget() {
      notes.clear();
    }
  }

  public interface OrderView {
    Future<Integer> note(int number);

    Future<Integer> note(long number);

    Future<Line> add(Line line);

    Future<OrderView> confirm();

    void cancel(long item);

    Future<Void> forget();

    Future<List<String>> notes();
  }

  public interface BlockingOrder {
    void cancel(long item);

    List<String> notes();
  }

  @BeforeAll
  static void deploy() throws IOException {
    host = new BankHost(directory, "data", "add teller --key-file teller", "allow teller account/teller* pay",
        "allow teller account/* find", "allow teller order/* *");
    objects = host.objects.throwing(Overdrawn.class);
    host.deploy(SharedVerticle.perKey("order", Order.class, key -> new Order()));
    for (String name : List.of("java", "python", "aio", "node", "web")) {
      host.deploy(SharedVerticle.durable("till-" + name, Bank.Account.class, () -> new Bank.Account(name)));
    }
  }

  private static AccountView account(SharedObjects client, String key) {
    return client.existing(AccountView.class, "account/" + key);
  }

  private static long balance(String key) {
    return await(account(objects, key).balance());
  }

  /** The deposit comes first, so that a withdrawal that fails has something to take back. */
  private static Consumer<Together> transfer(SharedObjects client, String from, String to, long amount) {
    return calls -> {
      calls.of(account(client, to)).pay(amount);
      calls.of(account(client, from)).pay(-amount, "transfer");
    };
  }

  private static <T> T onNewConnection(Function<SharedObjects, Future<T>> call) {
    SharedObjects other = await(SharedObjects.connect(host.vertx, host.bridge, TestHost.KEY));
    return await(call.apply(other).eventually(other::close));
  }

  @Test
  void javaTransfersOnceOrNotAtAll() {
    await(account(objects, "j1").pay(10));
    assertThat(failureOf(objects.together("j", transfer(objects, "j1", "j2", 11)))).isInstanceOf(Overdrawn.class);
    assertThat(balance("j2")).isZero();

    assertThat(await(objects.together("j", transfer(objects, "j1", "j2", 3)))).containsExactly(3L, 7L);
    List<Object> again = onNewConnection(other -> other.together("j", transfer(other, "j1", "j2", 3)));
    assertThat(again).containsExactly(3L, 7L);
    assertThat(failureOf(objects.together("j", transfer(objects, "j1", "j2", 4)))).isInstanceOf(BadArguments.class);
    assertThat(List.of(balance("j1"), balance("j2"))).containsExactly(7L, 3L);
  }

  @Test
  void theBatchOfOneObjectHasTheKeyOfItsProxy() {
    for (int attempt = 0; attempt < 2; attempt++) {
      List<Object> results = onNewConnection(other -> other.batch(other.idempotent(account(other, "one"), "k"),
          calls -> List.of(1, 2).forEach(calls::pay)));
      assertThat(results).containsExactly(1L, 3L);
    }
    assertThat(failureOf(objects.together(calls -> calls.of(objects.idempotent(account(objects, "one"), "k")).pay(1))))
        .hasMessageContaining("together(key");
  }

  @Test
  void aViewMeansTheSameMethodsInABatchAsOutside() {
    OrderView first = objects.existing(OrderView.class, "order/first");
    OrderView second = objects.existing(OrderView.class, "order/second");
    List<Object> results = await(objects.together(calls -> {
      calls.of(first).note(1);
      calls.of(first).note(2L);
      calls.of(first).cancel(3);
      Future<Line> line = calls.of(first).add(new Line("tea", 1));
      calls.of(second).add(calls.result(line));
      calls.of(second).confirm();
    }));
    await(objects.batch(second, calls -> {
      calls.note(4);
      calls.note(5L);
    }));

    assertThat(results).containsExactly(1, 2, null, new Line("tea", 2), new Line("tea", 3), second);
    assertThat(await(first.notes())).containsExactly("int 1", "long 2", "cancelled 3", "tea");
    assertThat(await(second.notes())).containsExactly("tea", "confirmed", "int 4", "long 5");
  }

  public interface BoxedAccount {
    Future<Long> pay(Long amount);
  }

  @Test
  void anActorAndAPrimitiveParameterTakeEarlierResults() {
    await(account(objects, "rich").pay(20));
    await(objects.together(calls -> {
      MarkedAccount payee = calls.of(objects.actor(MarkedAccount.class, "payee"));
      calls.of(objects.actor(Bank.Payroll.class, "june")).run(calls.result(payee.ownerName()));
      Future<Long> all = calls.of(account(objects, "rich")).balance();
      calls.of(objects.existing(BoxedAccount.class, "account/payee")).pay(calls.result(all));
    }));
    until("the salary", () -> balance("payee") == 125);
  }

  @Test
  void aBlockingViewTakesAKeyAndJoinsABatchWithMethodsThatReturnNothing() {
    BlockingOrder order = objects.blocking().existing(BlockingOrder.class, "order/blocking");
    for (int attempt = 0; attempt < 2; attempt++) {
      objects.idempotent(order, "alone").cancel(1);
      await(objects.together("together", calls -> calls.of(order).cancel(2)));
    }
    assertThat(failureOf(objects.batch(order, calls -> {
      calls.cancel(3);
      calls.notes();
    }))).isInstanceOf(BadArguments.class).hasMessageContaining("returns a Future");
    assertThat(order.notes()).containsExactly("cancelled 1", "cancelled 2");
  }

  @Test
  void aDurableObjectTakesKeysFromJavaAndTheCommandLine() {
    long first = onNewConnection(other -> other.idempotent(other.existing(AccountView.class, "till-java"), "k").pay(5));
    assertThat(first).isEqualTo(5);
    assertThat(host.out("call --idempotency-key k till-java pay 5")).isEqualTo("5");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(host.out("call --idempotency-key b till-java batch [{\"op\":\"pay\",\"args\":[1]}]")).isEqualTo("[6]");
    }
  }

  @Test
  void eachCallOfABatchNeedsItsOwnPermission() {
    SharedObjects teller = await(host.connectAs("teller"));
    OrderView order = teller.existing(OrderView.class, "order/teller");
    await(account(teller, "teller1").pay(10));
    assertThat(await(teller.together("t", transfer(teller, "teller1", "teller2", 1)))).containsExactly(1L, 9L);

    assertThat(failureOf(teller.together(transfer(teller, "other", "teller2", 1)))).isInstanceOf(Denied.class);
    assertThat(failureOf(teller.batch(account(teller, "teller2"), calls -> {
      calls.pay(1);
      calls.ownerName();
    }))).isInstanceOf(Denied.class);
    for (SharedObjects client : List.of(teller, objects)) {
      assertThat(failureOf(client.together(calls -> {
        calls.of(account(client, "teller2")).pay(1);
        calls.of(order).forget();
      }))).isInstanceOf(Denied.class);
    }
    assertThat(failureOf(teller.batch(order, OrderView::forget))).isInstanceOf(Denied.class);
    assertThat(balance("teller2")).isEqualTo(1);
    assertThat(await(objects.together("t", transfer(objects, "teller1", "teller2", 1)))).as("another user's key")
        .containsExactly(2L, 8L);
    await(teller.close());
  }

  /** Makes the batch that the other clients repeat. */
  private static void transferFromJava(String client) {
    await(account(objects, client + "-from").pay(10));
    await(objects.together("shared", transfer(objects, client + "-from", client + "-to", 4)));
  }

  @Test
  void bothPythonClientsMakeBatches() throws IOException {
    transferFromJava("python");
    assertThat(PythonScript.run(PythonScript.assumeForClient(), Map.of("PYTHONPATH", "clients/python"),
        Path.of("src/test/resources/keys/batches.py"), host.bridge, TestHost.KEY)).containsExactly("all answers fit");
  }

  @Test
  void nodeMakesBatches() throws Exception {
    transferFromJava("node");
    assertThat(NodeProgram.run("src/test/resources/keys/batches.mjs", host.bridge, TestHost.KEY))
        .containsExactly("all answers fit");
  }

  @Test
  void httpTransfersOnceOrNotAtAll() throws Exception {
    String transfer = """
        {"calls": [{"object": "account/w2", "op": "pay", "args": {"amount": %1$d}},
                   {"object": "account/w1", "op": "pay", "args": {"amount": -%1$d}}]}""";
    await(account(objects, "w1").pay(10));
    assertThat(host.request("/api/host/batch", transfer.formatted(11), "Idempotency-Key", "w")).startsWith("422 ");
    assertThat(balance("w2")).isZero();
    for (String replayed : List.of("no", "true")) {
      var answer = host.send("/api/host/batch", transfer.formatted(3), "Idempotency-Key", "w");
      assertThat(answer.body().strip()).isEqualTo("{\"result\":[3,7]}");
      assertThat(answer.headers().firstValue("Idempotent-Replayed").orElse("no")).isEqualTo(replayed);
      answer = host.send("/api/objects/till-web/pay", "[5]", "Idempotency-Key", "w");
      assertThat(answer.body().strip()).isEqualTo("{\"result\":5}");
      assertThat(answer.headers().firstValue("Idempotent-Replayed").orElse("no")).isEqualTo(replayed);
    }
    assertThat(host.request("/api/host/batch", transfer.formatted(4), "Idempotency-Key", "w")).startsWith("400 ");
    assertThat(new JsonObject(host.send("/api/openapi.json", null).body()).getJsonObject("paths")
        .getJsonObject("/api/host/batch").encode()).contains("Idempotency-Key");
  }

  @Test
  void theBatchOfTheHttpPageRuns() throws Exception {
    String body = Files.readString(Path.of("docs/http.md")).split("### Batches")[1].split("```(json)?")[1];
    await(account(objects, "ann").pay(600));
    assertThat(host.request("/api/host/batch", body)).isEqualTo("200 {\"result\":[100,500]}");
  }

  @Test
  void decimalsKeepTheirDigitsInABatchOverHttp() throws Exception {
    String exact = "1234.1000000000000000010";
    String open = "\"op\":\"open\",\"args\":[\"1\"," + exact + ",\"2026-03-01T10:00:00Z\",\"gold_plus\"]}]}";
    Map<String, String> requests = Map.of("d1", "/api/host/batch", "d2", "/api/actors/account/d2/batch",
        "d3", "/api/objects/account%2Fd3/batch");
    for (String key : requests.keySet()) {
      String object = key.equals("d1") ? "\"object\":\"account/d1\"," : "";
      assertThat(host.request(requests.get(key), "{\"calls\":[{" + object + open)).startsWith("200 ");
      assertThat(await(objects.state("account/" + key, Credit.class)).state().creditLine()).isEqualTo(exact);
    }
  }

  record Credit(BigDecimal creditLine) {
  }
}

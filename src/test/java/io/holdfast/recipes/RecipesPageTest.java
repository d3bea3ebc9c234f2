package io.holdfast.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.actor.DoNotRetry;
import io.holdfast.client.AnswerStream;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.StateStream;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.recipes.Recipes.Account;
import io.holdfast.recipes.Recipes.AccountActor;
import io.holdfast.recipes.Recipes.AddressActor;
import io.holdfast.recipes.Recipes.Assistant;
import io.holdfast.recipes.Recipes.Chat;
import io.holdfast.recipes.Recipes.ChatActor;
import io.holdfast.recipes.Recipes.Expense;
import io.holdfast.recipes.Recipes.ExpenseActor;
import io.holdfast.recipes.Recipes.ModelAssistant;
import io.holdfast.recipes.Recipes.Subscription;
import io.holdfast.recipes.Recipes.SubscriptionActor;
import io.holdfast.recipes.Recipes.Suppliers;
import io.holdfast.recipes.Recipes.Tender;
import io.holdfast.recipes.Recipes.TenderActor;
import io.holdfast.recipes.Recipes.User;
import io.holdfast.recipes.Recipes.UserActor;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The patterns of {@code docs/recipes.md}, as actors. {@code KeyGuidesTest} runs the keys that the page shows. */
@Timeout(60)
@Tag("lane:objects") @Tag("examples")
class RecipesPageTest {
  /** On the host, the export of this query and the second word of the model wait until a test lets them go on. */
  private static final CompletableFuture<String> SECOND_WORD = new CompletableFuture<>();

  @Closing
  private static Vertx vertx;
  private static SharedObjects objects;

  private final BlockingQueue<String> shown = new LinkedBlockingQueue<>();
  private final Map<String, Promise<Long>> quotes = new HashMap<>();

  @BeforeAll
  static void startHost() {
    vertx = Vertx.vertx();
    vertx.deployVerticle(Actors.of(TenderActor.class, ChatActor.class, ExpenseActor.class,
            AddressActor.class, UserActor.class, AccountActor.class, SubscriptionActor.class)
        .withTasks(Suppliers.class, supplier -> Future.succeededFuture(100L * supplier.length()))
        .withTasks(Assistant.class, new ModelAssistant(question ->
            Stream.of(CompletableFuture.completedFuture("Why"), SECOND_WORD).map(CompletableFuture::join)::iterator)))
        .await();
    Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())).await();
    objects = SharedObjects.connect(vertx).await();
  }

  @Test
  void aClientGetsThePricesOfAllSuppliers() {
    Tender tender = objects.actor(Tender.class, "42");
    Future<Map<String, Long>> prices = tender.open(Set.of("acme", "globex"))
        .compose(opened -> objects.until(tender, Tender::prices, Objects::nonNull));

    assertThat(prices.await()).isEqualTo(Map.of("acme", 400L, "globex", 600L));
  }

  private ActorKit<Tender> tender(String... suppliers) {
    ActorKit<Tender> kit = ActorKit.of(TenderActor.class, "42");
    kit.stub(Suppliers.class, supplier -> quotes.computeIfAbsent(supplier, any -> Promise.promise()).future());
    kit.actor().open(Set.of(suppliers)).await();
    assertThat(quotes).as("the tasks that run at once").containsOnlyKeys(suppliers);
    return kit;
  }

  private static void assertClosesOnce(ActorKit<Tender> kit, Map<String, Long> prices) {
    assertThat(kit.actor().prices().await()).isEqualTo(prices);
    kit.actor().open(Set.of("initech")).await();
    assertThat(kit.advance(Duration.ofHours(1)).actor().prices().await()).isEqualTo(prices);
    assertThat(kit.sent()).containsExactly(ObjectCall.of("closed-tenders", "put", "42"));
    assertThat(kit.failed()).isEmpty();
    assertThat(kit.warnings()).isEmpty();
  }

  @Test
  void aTenderClosesWhenEachSupplierHasAnsweredOrFailed() {
    ActorKit<Tender> kit = tender("acme", "globex");
    quotes.get("globex").complete(7L);
    assertThat(kit.restart().actor().prices().await()).isNull();
    quotes.get("acme").fail(new DoNotRetry("sold out"));
    assertClosesOnce(kit, Map.of("globex", 7L));
  }

  @Test
  void aTenderClosesAtItsDeadlineAndIgnoresALateAnswer() {
    ActorKit<Tender> kit = tender("acme", "globex");
    quotes.get("globex").complete(7L);
    assertThat(kit.advance(Duration.ofSeconds(19)).actor().prices().await()).isNull();
    kit.advance(Duration.ofSeconds(1));
    quotes.get("acme").complete(1L);
    assertClosesOnce(kit, Map.of("globex", 7L));
  }

  @Test
  void aTenderWithoutSuppliersClosesAtOnce() {
    assertClosesOnce(tender(), Map.of());
  }

  private void show(String text) {
    shown.add(text);
  }

  @Test
  void aClientSeesTheReplyWhileItIsWritten() throws InterruptedException {
    Chat chat = objects.actor(Chat.class, "ann");
    AnswerStream<Chat.Reply> replies = objects.follow(chat, Chat::reply).exceptionHandler(Throwable::printStackTrace);
    Future<Void> prompted = chat.prompt("Why?").onSuccess(started -> replies.handler(reply -> {
      show(reply.text()); // the whole text so far
      if (reply.status() != Chat.Status.WRITING) {
        replies.close();
      }
    }));

    prompted.await();
    Promise<Void> closed = Promise.promise();
    replies.endHandler(closed::complete).exceptionHandler(closed::fail);
    String first = shown.take();
    assertThat(first.isEmpty() ? shown.take() : first).isEqualTo("Why");
    SECOND_WORD.complete(" not?");
    closed.future().await();
    assertThat(shown).isNotEmpty().containsOnly("Why not?");
  }

  /** A model that breaks off after its first word, in its first attempts. */
  private static ActorKit<Chat> chatThatFails(int times) {
    int[] left = {times};
    ActorKit<Chat> kit = ActorKit.of(ChatActor.class, "ann");
    return kit.stub(Assistant.class, new ModelAssistant(question -> Stream.of(question, "!").peek(part -> {
      if (part.equals("!") && left[0]-- > 0) {
        throw new IllegalStateException("the connection broke");
      }
    })::iterator));
  }

  @Test
  void aSecondAttemptDoesNotRepeatTheText() {
    ActorKit<Chat> kit = chatThatFails(1);
    kit.actor().prompt("one").await();
    assertThat(kit.actor().reply().await().status()).isEqualTo(Chat.Status.WRITING);
    assertThat(kit.advance(Duration.ofSeconds(1)).actor().reply().await())
        .isEqualTo(new Chat.Reply(Chat.Status.DONE, "one!"));
  }

  @Test
  void aNewPromptReplacesTheAnswerThatIsUnderWay() {
    ActorKit<Chat> kit = chatThatFails(1);
    kit.actor().prompt("one").await();
    kit.actor().prompt("two").await();
    assertThat(kit.advance(Duration.ofHours(1)).actor().reply().await())
        .isEqualTo(new Chat.Reply(Chat.Status.DONE, "two!"));
  }

  @Test
  void aReplyFailsWithItsLastAttempt() {
    ActorKit<Chat> kit = chatThatFails(3);
    kit.actor().prompt("one").await();
    assertThat(kit.advance(Duration.ofMinutes(1)).actor().reply().await().status()).isEqualTo(Chat.Status.FAILED);
  }

  @Test
  void aClientApprovesAnExpense() {
    Expense expense = objects.actor(Expense.class, "42");
    Future<Expense.Status> status = expense.submit().compose(submitted -> expense.decide(true));

    assertThat(status.await()).isEqualTo(Expense.Status.APPROVED);
  }

  private static ActorKit<Expense> submitted() {
    ActorKit<Expense> kit = ActorKit.of(ExpenseActor.class, "42");
    assertThat(kit.actor().decide(true).await()).isEqualTo(Expense.Status.NEW);
    kit.actor().submit().await();
    return kit.restart().advance(Duration.ofHours(71));
  }

  @Test
  void theFirstDecisionStaysAndIsPaidOnce() {
    ActorKit<Expense> kit = submitted();
    kit.actor().decide(true).await();
    assertThat(kit.reminders()).isEmpty();
    assertThat(kit.advance(Duration.ofDays(1)).actor().decide(false).await()).isEqualTo(Expense.Status.APPROVED);
    assertThat(kit.actor().decide(true).await()).isEqualTo(Expense.Status.APPROVED);
    assertThat(kit.sent()).containsExactly(ObjectCall.of("payouts", "put", "42"));
  }

  @Test
  void aRejectedExpenseIsNotPaid() {
    ActorKit<Expense> kit = submitted();
    assertThat(kit.actor().decide(false).await()).isEqualTo(Expense.Status.REJECTED);
    assertThat(kit.sent()).isEmpty();
  }

  @Test
  void aLateApprovalLearnsThatTheExpenseHasExpired() {
    ActorKit<Expense> kit = submitted();
    kit.actor().submit().await();
    assertThat(kit.advance(Duration.ofHours(1)).actor().decide(true).await()).isEqualTo(Expense.Status.EXPIRED);
    assertThat(kit.sent()).isEmpty();
    assertThat(kit.failed()).isEmpty();
  }

  @Test
  void anAddressHasOneOwnerUntilThatOwnerTakesAnother() {
    User user = objects.actor(User.class, "ann");
    Future<String> email = user.changeEmail("Ann@example.org") // the old address if the new one is taken
        .compose(asked -> objects.until(user, User.State.class, now -> now.wanted() == null)).map(User.State::email);

    assertThat(email.await()).isEqualTo("ann@example.org");
    ActorKit<User> bob = ActorKit.of(Actors.of(UserActor.class, AddressActor.class), User.class, "bob");
    List.of("a@x", "a@x").forEach(bob.actor(User.class, "ann")::changeEmail);
    List.of("b@x", "A@x", "a@x").forEach(bob.actor()::changeEmail);
    assertThat(bob.state(User.State.class)).contains(new User.State("b@x", null));
    bob.actor(User.class, "ann").changeEmail("c@x").await();
    bob.actor().changeEmail("a@x").await();
    assertThat(bob.state(User.State.class)).contains(new User.State("a@x", null));
  }

  @Test
  void usersWhoRaceForAddressesLeaveNoDuplicateAndNoClaimWithoutItsUser() {
    Random random = new Random(Seeds.of(1));
    for (int round = 0; round < 20; round++) {
      Future.join(Stream.generate(() -> objects.actor(User.class, "racer" + random.nextInt(4))
          .changeEmail("prize" + random.nextInt(6))).limit(10).toList()).otherwiseEmpty().await();
    }
    Map<String, String> owners = new HashMap<>();
    for (String user : List.of("racer0", "racer1", "racer2", "racer3")) {
      String email = objects.until(objects.actor(User.class, user), User.State.class, now -> now.wanted() == null)
          .await().email();
      assertThat(email == null ? null : owners.put(email, user)).as("another owner of %s", email).isNull();
    }
    assertThat(owners).isNotEmpty();
    for (int prize = 0; prize < 6; prize++) {
      String owner = owners.get("prize" + prize);
      Promise<Void> settled = Promise.promise(); // a release may still be under way
      StateStream<AddressActor.State> claims = objects.follow("address/prize" + prize, AddressActor.State.class);
      claims.endHandler(settled::complete).handler(now -> {
        if (Objects.equals(owner, now.exists() ? now.state().owner() : null)) {
          claims.close();
        }
      });
      settled.future().await();
    }
  }

  @Test
  void aTransferArrives() {
    Account bob = objects.actor(Account.class, "bob");
    bob.open().await();
    Account ann = objects.actor(Account.class, "ann");
    ann.open().compose(opened -> objects.mend(ann, Account.State.class, old -> new Account.State(true, 10_000)))
        .await();
    Account account = objects.actor(Account.class, "ann");
    Future<Void> debited = objects.idempotent(account, "transfer-81").transfer("bob", 2_500);

    debited.await();
    assertThat(objects.until(bob, Account.State.class, now -> now.cents() > 0).await().cents()).isEqualTo(2_500);
    assertThat(objects.state(account, Account.State.class).await().state().cents()).isEqualTo(7_500);
  }

  public static class FundedAccount extends AccountActor {
    @Override
    protected State initial() {
      return new State(false, 100);
    }
  }

  @Test
  void aRefusedTransferComesBackButADiscardedOneWaitsForAPerson() {
    ActorKit<Account> kit = ActorKit.of(FundedAccount.class, "ann");
    kit.actor().open().await();
    assertThat(kit.actor().credit(5).cause()).isInstanceOf(HoldfastException.Denied.class);
    kit.actor().transfer("nobody", 30).await();
    assertThat(List.of(kit.actor().transfer("ann", 101), kit.actor().transfer("ann", -1))).allMatch(Future::failed);
    assertThat(kit.state(Account.State.class)).contains(new Account.State(true, 100));

    kit.stub("account/away", call -> {
      throw new HoldfastException.Unavailable("its partition has no leader");
    }).actor().transfer("away", 30).await();
    kit.discard(kit.failed().get(0));
    assertThat(kit.state(Account.State.class)).contains(new Account.State(true, 70));
    assertThat(kit.failed()).singleElement().asString().contains("refund", "was it credited?");
  }

  @ReleaseTest
  @Timeout(300)
  @Test
  void duckDbAddsUpTheRevenueOfEachMonth(@TempDir Path directory) throws IOException {
    for (String line : List.of("ann pro 2026-11-30 0.10", "bob pro 2026-11-01 0.20", "ann pro 2026-12-01 19.90",
        "cy team 2026-12-24 99.00")) {
      String[] words = line.split(" ");
      objects.actor(Subscription.class, words[0]).pay(words[1], words[2],
          new Subscription.Payment(LocalDate.parse(words[2]), new BigDecimal(words[3]))).await();
    }
    try (Writer out = Files.newBufferedWriter(directory.resolve("payments.jsonl"))) { // not on an event loop
      for (var found : objects.states(Subscription.class, Subscription.State.class).toList().await()) {
        var payments = objects.entries(found.stored().actor(), "payments", String.class, Subscription.Payment.class);
        for (var payment : payments.collect(Collectors.toList()).await()) {
          out.write(JsonObject.of("plan", found.state().plan(), "day", payment.value().day().toString(),
              "amount", payment.value().amount().toPlainString()) + "\n");
        }
      }
    }

    PythonPackage duckDb = PythonPackage.install("duckdb");
    String query = Files.readString(Path.of("docs/recipes.md")).split("```sql")[1].split("```")[0];
    Path script = Files.writeString(directory.resolve("query.py"), """
        import duckdb, os, sys
        os.chdir(os.path.dirname(__file__))
        for row in duckdb.sql(sys.argv[1]).fetchall():
            print(*row)
        """);
    assertThat(PythonScript.run(duckDb.python(), Map.of("PYTHONPATH", duckDb.folder().toString()), script, query))
        .containsExactly("2026-11 pro 0.30", "2026-12 pro 19.90", "2026-12 team 99.00");
  }

  @Test
  void aRecordBecomesAValueAndJsonAndComesBack() {
    record Line(String sku, long unitCents) {}

    Value value = JavaValues.toValue(new Line("tea", 350));
    String json = ValueJson.toText(value); // {"sku":"tea","unit_cents":350}
    Line line = JavaValues.toJava(ValueJson.fromText(json), Line.class);
    Object plain = JavaValues.toJava(value); // a Map of a String and a Long
    Line fromMap = JavaValues.toJava(JavaValues.toValue(plain), Line.class);

    assertThat(json).isEqualTo("{\"sku\":\"tea\",\"unit_cents\":350}");
    assertThat(plain).isEqualTo(Map.of("sku", "tea", "unit_cents", 350L));
    assertThat(List.of(line, fromMap)).containsOnly(new Line("tea", 350));
    assertThat(JavaValues.toJava(JavaValues.toValue(List.of(line)), Line[].class)).containsExactly(line);
    assertThat(JavaValues.toJava(ValueJson.fromText("{\"unit_cents\":1,\"skew\":\"tea\"}"), Line.class))
        .isEqualTo(new Line(null, 1));
    assertThatThrownBy(() -> JavaValues.toJava(ValueJson.fromText("{\"unit_cents\":\"many\"}"), Line.class))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("unit_cents");
  }

  @Test
  void thePageShowsThatConversion() throws IOException {
    String shown = Files.readString(Path.of("docs/recipes.md")).split("```java\n(?=record Line)")[1].split("```")[0];
    assertThat(Files.readString(Path.of("src/test/java/io/holdfast/recipes/RecipesPageTest.java")))
        .containsIgnoringWhitespaces(shown);
  }

  @Test
  void theResultOfACallByNameBecomesARecord() {
    Future<Chat.Reply> reply = objects.call("chat/bob", "reply")
        .map(result -> JavaValues.toJava(result, Chat.Reply.class));

    assertThat(reply.await()).isEqualTo(new Chat.Reply(Chat.Status.IDLE, ""));
  }
}

package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.BlockingEntries;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Self;
import io.holdfast.actor.TaskContext;
import io.holdfast.client.ActorState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostInside;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a key does through its handle, on a real host. */
class SelfTest extends HostPerTest {
  public static class Mailer {
    final List<String> sent = new CopyOnWriteArrayList<>();
    final List<String> ids = new CopyOnWriteArrayList<>();

    public int confirm(String who) throws IOException {
      ids.add(TaskContext.current().attempt().id());
      if (ids.size() == 1) {
        throw new IOException("the first attempt fails");
      }
      TaskContext.current().report(Account.class, Account::note, "sending");
      sent.add(who);
      return sent.size();
    }

    public void use(Thread cannotBeStored) {
    }
  }

  public static class Account {
    private final Self<Account> self;
    private final List<String> notes = new ArrayList<>();
    private long cents;

    Account(Self<Account> self) {
      this.self = self;
    }

    public void open(long amount) {
      cents = amount;
    }

    public void transfer(String to, long amount) {
      cents -= amount;
      self.request(Account.class, to, Account::credit, amount).then(Account::credited, to)
          .orElse(Account::refund, amount);
    }

    private long credit(long amount) {
      if (self.key().equals("closed")) {
        throw new IllegalStateException("the account is closed");
      }
      return cents += amount;
    }

    private void credited(long balance, String to) {
      notes.add(to + " has " + balance);
    }

    private void refund(HoldfastException why, long amount) {
      notes.add(why.is(IllegalStateException.class) ? "refused" : "other");
      cents += amount;
    }

    public void everything(boolean fails) {
      cents++;
      self.remind("note", Duration.ZERO, Account::note, "reminded");
      self.send(Account.class, "other", Account::note, "sent");
      self.send(ObjectCall.of("count", "add", 1));
      self.request(Account.class, "other", Account::note, "requested").then(Account::note, "answered");
      self.request(Account.class, "other", Account::later).then(Account::note);
      if (fails) {
        throw new IllegalStateException("declined");
      }
    }

    void note(String text) {
      notes.add(text);
    }

    Future<String> later() {
      return Future.succeededFuture("later");
    }

    public void mail(String who) {
      self.task(Mailer.class, Mailer::confirm, who).pauses(Duration.ofMillis(1), Duration.ofMillis(1))
          .then(Account::mailed);
    }

    void mailed(int count) {
      notes.add("mail " + count);
    }

    public void remindIn(long ms, String text) {
      self.remind("note", Duration.ofMillis(ms), Account::note, text);
    }

    public void tick() {
      self.remindEvery("tick", Duration.ofMillis(100), Account::ticked);
    }

    void ticked() {
      if (++cents == 2) {
        self.cancelReminder("tick");
      }
    }

    public boolean has(String reminder) {
      return self.reminder(reminder).isPresent();
    }

    public long end() {
      notes.add("a change before the deletion does no harm");
      self.delete();
      return cents;
    }

    public void reopen(long amount) {
      self.delete();
      cents = amount;
    }

    public long cents() {
      return cents;
    }

    public List<String> notes() {
      return notes.stream().sorted().toList();
    }

    @Internal
    public void marked() {
    }

    private void unreferenced() {
    }
  }

  public record Post(String text, List<String> likes) {
  }

  public static class Room {
    private final Self<Room> self;
    private final Entries<Long, Post> posts;
    private boolean readOnWorker;

    Room(Self<Room> self) {
      this.self = self;
      posts = self.entries("posts", Long.class, Post.class);
    }

    public void post(long id, String text) {
      posts.put(id, new Post(text, new ArrayList<>()));
    }

    public Future<Boolean> like(long id, String who) {
      return posts.get(id).map(post -> {
        post.likes().add(who);
        readOnWorker = Context.isOnWorkerThread();
        return readOnWorker;
      });
    }

    public Future<List<String>> latest(int count) {
      return posts.descending(count).map(all -> all.stream()
          .map(each -> each.getValue().text() + each.getValue().likes()).toList());
    }

    public void startOver(String text) {
      self.delete();
      post(1, text);
    }
  }

  public static class BlockingRoom {
    private final BlockingEntries<Long, Post> posts;

    BlockingRoom(Self<BlockingRoom> self) {
      posts = self.blockingEntries("posts", Long.class, Post.class);
    }

    public long post(String text) {
      posts.put(posts.size(), new Post(text, List.of()));
      return posts.size();
    }

    public String before(long id) {
      return posts.before(id).descending(1).getFirst().getValue().text() + posts.get(id).text()
          + posts.getAll(List.of(0L, 9L)).keySet();
    }
  }

  /** Each method misuses the handle. */
  public static class Careless {
    private final Self<Careless> self;
    private final transient Consumer<Throwable> errors;
    private final transient Future<Void> gate;

    Careless(Self<Careless> self, Consumer<Throwable> errors, Future<Void> gate) {
      this.self = self;
      this.errors = errors;
      this.gate = gate;
    }

    public void look() {
      self.delete();
    }

    public void leaveCallback() {
      Context own = Vertx.currentContext();
      gate.onComplete(open -> own.runOnContext(late -> {
        try {
          self.remind("late", Duration.ofHours(1), Careless::look);
          errors.accept(new AssertionError("it was taken"));
        } catch (IllegalStateException refused) {
          errors.accept(refused);
        }
      }));
    }

    public Future<Void> waitAtGate() {
      errors.accept(new Exception("waiting"));
      return Promise.<Void>promise().future();
    }

    public void declare() {
      self.entries("late", Long.class, String.class);
    }

    public void continueInPublic() {
      self.request(Careless.class, "other", Careless::declare).then(Careless::look);
    }

    public void callHidden() {
      self.send(Account.class, "ann", Account::unreferenced);
    }

    public void startUnfitTask() {
      self.task(Mailer.class, Mailer::use, Thread.currentThread());
    }

    public void useLambda() {
      self.remind("lambda", Duration.ZERO, own -> own.look());
    }

    void hook() {
      self.cancelReminder("any");
    }
  }

  public static class Overloaded {
    Overloaded(Self<Overloaded> self) {
    }

    public void close(Self<Overloaded> self) {
      self.remind("end", Duration.ZERO, Overloaded::end);
    }

    public void end(String why) {
    }

    void end() {
    }
  }

  private final Mailer mailer = new Mailer();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final Promise<Void> gate = Promise.promise();

  private String deploy(SharedVerticle verticle, ThreadingModel model) {
    return await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
  }

  private void deployAccounts(ThreadingModel model) {
    deploy(SharedVerticle.perKey("account", Account.class, (key, self) -> new Account(self))
        .reading("cents", "notes", "has").withTasks(Mailer.class, mailer), model);
  }

  private SharedVerticle careless() {
    return SharedVerticle.perKey("careless", Careless.class,
        (key, self) -> new Careless(self, errors::add, gate.future())).reading("look").without("errors", "gate");
  }

  private Value call(String name, String operation, Object... arguments) {
    return await(objects.call(name, operation, arguments));
  }

  private void awaitNotes(String key, String... notes) {
    until("the notes are " + List.of(notes),
        () -> call("account/" + key, "notes").equals(Value.from(List.of(notes))));
  }

  private void unloadAll() {
    await(HostInside.extension(host).unloadAll());
  }

  private List<String> keys(String type) {
    return await(objects.states(type + "/", Map.class).toList()).stream().map(ActorState::key).sorted().toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void aMethodThatThrowsSendsAndSchedulesNothing(ThreadingModel model) {
    deployAccounts(model);
    await(objects.counter("count").get());
    failureOf(objects.call("account/ann", "everything", true));
    call("account/ann", "everything", false);

    awaitNotes("ann", "answered", "later", "reminded");
    awaitNotes("other", "requested", "sent");
    until("the counter has its message", () -> await(objects.counter("count").get()) == 1);
    assertThat(call("account/ann", "cents")).isEqualTo(Value.of(1));
  }

  @Test
  void aRequestBringsItsResultOrItsError() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    call("account/ann", "open", 100);
    call("account/ann", "transfer", "d'arcy", 30);
    call("account/ann", "transfer", "closed", 50);

    awaitNotes("ann", "d'arcy has 30", "refused");
    assertThat(call("account/ann", "cents")).isEqualTo(Value.of(70));
    assertThat(keys("account")).containsExactly("ann", "d'arcy");
  }

  @Test
  void aReminderIsReplacedByItsNameAndEndsWithItsKey() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    call("account/ann", "remind_in", 3_600_000, "first");
    unloadAll();
    assertThat(call("account/ann", "has", "note")).isEqualTo(Value.of(true));
    call("account/ann", "remind_in", 1, "second");
    awaitNotes("ann", "second");
    assertThat(call("account/ann", "has", "note")).isEqualTo(Value.of(false));

    call("account/ann", "open", 5);
    call("account/ann", "remind_in", 3_600_000, "third");
    assertThat(call("account/ann", "end")).isEqualTo(Value.of(5));
    assertThat(call("account/ann", "has", "note")).isEqualTo(Value.of(false));
    assertThat(call("account/ann", "cents")).isEqualTo(Value.of(0));
    assertThat(keys("account")).isEmpty();
  }

  @Test
  void aChangeAfterTheDeletionIsRefusedInsteadOfLost() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    call("account/ann", "open", 5);
    assertThat(failureOf(objects.call("account/ann", "reopen", 7))).hasMessageContaining("Call delete() last");
    assertThat(call("account/ann", "cents")).isEqualTo(Value.of(5));
  }

  @Test
  void aPeriodicReminderComesUntilItIsCancelled() {
    deployAccounts(ThreadingModel.WORKER);
    call("account/ann", "tick");
    until("it is cancelled", () -> call("account/ann", "has", "tick").equals(Value.of(false)));
    assertThat(call("account/ann", "cents")).isEqualTo(Value.of(2));
  }

  @Test
  void aTaskOfAPlainClassIsTriedAgainWithTheSameId() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    call("account/ann", "mail", "ann@example.com");
    awaitNotes("ann", "mail 1", "sending");
    assertThat(mailer.sent).containsExactly("ann@example.com");
    assertThat(mailer.ids).hasSize(2).containsOnly(mailer.ids.getFirst());
  }

  @Test
  void clientsCannotCallWhatOnlyStoredCallsReach() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("account/ann", "credit", 5))).isInstanceOf(Denied.class);
    assertThat(failureOf(objects.call("account/ann", "note", "x"))).isInstanceOf(Denied.class);
    assertThat(failureOf(objects.call("account/ann", "marked"))).isInstanceOf(Denied.class);
    assertThat(failureOf(objects.call("account/ann", "unreferenced"))).isInstanceOf(NoSuchOperation.class)
        .hasMessageContaining("transfer").message().doesNotContain("credit", "marked");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void entriesAreStoredWithTheKeyAndReadWhereItsMethodsRun(ThreadingModel model) {
    deploy(SharedVerticle.perKey("room", Room.class, (key, self) -> new Room(self)).reading("latest"), model);
    call("room/a", "post", 1, "hello");
    call("room/a", "post", 2, "again");
    unloadAll();
    assertThat(call("room/a", "like", 1, "bob")).isEqualTo(Value.of(model == ThreadingModel.WORKER));
    unloadAll();
    assertThat(call("room/a", "latest", 5)).isEqualTo(Value.from(List.of("again[]", "hello[bob]")));

    call("room/a", "start_over", "new");
    assertThat(call("room/a", "latest", 5)).isEqualTo(Value.from(List.of("new[]")));
    assertThat(keys("room")).containsExactly("a");
  }

  @ParameterizedTest
  @EnumSource(names = {"WORKER", "VIRTUAL_THREAD"})
  void aBlockingClassReadsEntriesWithoutFutures(ThreadingModel model) {
    deploy(SharedVerticle.perKey("room", BlockingRoom.class, (key, self) -> new BlockingRoom(self)), model);
    assertThat(call("room/a", "post", "x")).isEqualTo(Value.of(1));
    assertThat(call("room/a", "post", "y")).isEqualTo(Value.of(2));
    unloadAll();
    assertThat(call("room/a", "before", 1)).isEqualTo(Value.of("xy[0]"));
  }

  @Test
  void blockingEntriesAreRefusedOnAnEventLoop() {
    deploy(SharedVerticle.perKey("room", BlockingRoom.class, (key, self) -> new BlockingRoom(self)),
        ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("room/a", "post", "x"))).hasMessageContaining("ThreadingModel.WORKER");
  }

  @Test
  void aClassThatLacksStoredEntriesLeavesThemAlone() {
    SharedVerticle rooms = SharedVerticle.perKey("room", Room.class, (key, self) -> new Room(self));
    String first = deploy(rooms, ThreadingModel.EVENT_LOOP);
    call("room/a", "post", 1, "hello");
    await(vertx.undeploy(first));

    deploy(SharedVerticle.perKey("room", Account.class, (key, self) -> new Account(self)), ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("room/a", "end"))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("does not declare the entries 'posts'");
    deploy(rooms, ThreadingModel.EVENT_LOOP);
    assertThat(call("room/a", "latest", 5)).isEqualTo(Value.from(List.of("hello[]")));
  }

  @Test
  void eachMisuseOfTheHandleNamesItsRemedy() {
    deployAccounts(ThreadingModel.EVENT_LOOP);
    deploy(careless(), ThreadingModel.EVENT_LOOP);
    Map.of("look", "remove it from reading", "declare", "declare entries in the constructor",
        "continue_in_public", "Remove its modifier public", "call_hidden", "mark the method @Internal",
        "start_unfit_task", "Mailer::use cannot run later", "use_lambda", "given as a lambda")
        .forEach((method, remedy) -> assertThat(failureOf(objects.call("careless/1", method)))
            .hasMessageContaining(remedy));

    deploy(careless().afterRestore(Careless.class, Careless::hook), ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("careless/2", "declare"))).hasMessageContaining("uses its Self outside a call");
    deploy(SharedVerticle.perKey("eager", Account.class, (key, self) -> {
      self.delete();
      return new Account(self);
    }), ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("eager/1", "cents"))).hasMessageContaining("uses its Self outside a call");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theCallbackOfAnEndedCallCannotJoinTheNextOne(ThreadingModel model) {
    deploy(careless().timeLimit(Duration.ofSeconds(2)), model);
    call("careless/1", "leave_callback");
    objects.call("careless/1", "wait_at_gate");
    until("the second call runs", () -> errors.size() == 1);
    gate.complete();
    until("the callback has run", () -> errors.size() == 2);
    assertThat(errors.getLast()).hasMessageContaining("no operation of 'careless/1' runs that this code belongs to");
  }

  @Test
  void anOverloadedReminderFailsTheDeployment() {
    assertThatThrownBy(() -> deploy(SharedVerticle.perKey("twice", Overloaded.class,
        (key, self) -> new Overloaded(self)), ThreadingModel.EVENT_LOOP)).hasMessageContaining("a name of its own");
  }
}

package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ActorState;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a deployment and its rollback do to classes, and to searches and typed reads. */
class SecondVersionTest {
  private final SalesTable sales = new SalesTable(null, First.class);

  @SharedType("sale")
  interface Holder {
    Future<Void> set(Value state);

    Future<Value> get();
  }

  abstract static class Holding<S extends Record> extends Actor<S> implements Holder {
    private final S first;

    Holding(S first) {
      this.first = first;
    }

    @Override
    protected S initial() {
      return first;
    }

    @Override
    @SuppressWarnings("unchecked") // it is of the same class
    public Future<Void> set(Value state) {
      setState((S) JavaValues.toJava(state, first.getClass()));
      return Future.succeededFuture();
    }

    @Override
    public Future<Value> get() {
      return Future.succeededFuture(JavaValues.toValue(state()));
    }
  }

  static class First extends Holding<First.State> {
    record State(Long bestBid) { }

    First() {
      super(new State(0L));
    }
  }

  static class Pinned extends Holding<Pinned.State> {
    record State(Long bestBid, @Default("false") boolean pinned, List<String> tags) { }

    Pinned() {
      super(new State(0L, false, List.of()));
    }
  }

  static class Renamed extends Holding<Renamed.State> {
    record State(@Formerly("bestBid") Long funds) { }

    Renamed() {
      super(new State(0L));
    }
  }

  static class Unmarked extends Holding<Unmarked.State> {
    record State(Optional<Long> funds) { }

    Unmarked() {
      super(new State(Optional.empty()));
    }
  }

  @StateVersion(2)
  static class Upgraded extends Holding<Upgraded.State> {
    record State(Long funds) { }

    Upgraded() {
      super(new State(0L));
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State((Long) parts.get("bestBid"));
    }
  }

  @StateVersion(2)
  static class InCents extends First {
    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State((Long) parts.get("best_bid") * 100);
    }
  }

  @StateVersion(2)
  static class Express extends Holding<Express.State> {
    record State(Long bestBid, Optional<Boolean> express) { }

    Express() {
      super(new State(0L, Optional.empty()));
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State((Long) parts.get("best_bid"), Optional.of(false));
    }
  }

  interface OtherProgram {
    record State(Long funds) { }
  }

  SecondVersionTest() {
    set("old", new First.State(5L));
  }

  private void set(String key, Record state) {
    sales.done(sales.call(key, "set", Arguments.positional(JavaValues.toValue(state))));
  }

  private Future<Value> get(String key) {
    return sales.call(key, "get", Arguments.none());
  }

  private void deploy(Class<? extends Actor<?>> type) {
    sales.deploy(type);
    sales.restart();
  }

  private List<String> keys(String condition) {
    return sales.search(condition).stream().map(StoredState::key).toList();
  }

  private <S> S read(String key, Class<S> type) {
    StoredState stored = sales.read(key);
    return new TypedReads(sales.classes.find("sale").schema().orElseThrow(), sales.classes.schemas().of("sale"))
        .state(stored.version(), stored.state().orElseThrow(), type);
  }

  @Test
  void theClassASearchAndATypedReadAllSeeTheDefaults() {
    deploy(Pinned.class);
    set("new", new Pinned.State(1L, true, List.of("x")));
    Pinned.State completed = new Pinned.State(5L, false, List.of());
    assertThat(sales.done(get("old"))).isEqualTo(JavaValues.toValue(completed));
    assertThat(read("old", Pinned.State.class)).isEqualTo(completed);
    assertThat(keys("pinned=false")).isEqualTo(keys("tags=[]")).isEqualTo(keys("pinned?=null")).containsExactly("old");
    assertThat(keys("pinned!=false")).containsExactly("new");
    assertThat(read("new", First.State.class)).isEqualTo(new First.State(1L));
  }

  @Test
  void anOldClassKeepsTheComponentsThatItDoesNotKnowUntilTheyAreRemoved() {
    deploy(Pinned.class);
    set("new", new Pinned.State(1L, true, List.of("x")));
    deploy(First.class);
    set("new", new First.State(2L));
    sales.done(sales.mend("new", "best_bid=3", List.of("tags")));
    deploy(Pinned.class);
    assertThat(read("new", Pinned.State.class)).isEqualTo(new Pinned.State(3L, true, List.of()));
  }

  @Test
  void aMarkedRenameIsFoundAndReadInBothDirections() {
    deploy(Renamed.class);
    set("new", new Renamed.State(7L));
    assertThat(keys("funds>0")).isEqualTo(keys("bestBid>0")).containsExactly("new", "old");
    assertThat(keys("best_bid?>0")).containsExactly("old");
    assertThat(read("new", First.State.class)).isEqualTo(new First.State(7L));
    deploy(First.class);
    assertThat(keys("bestBid>0")).isEqualTo(keys("funds>0")).containsExactly("new", "old");
    set("new", new First.State(8L));
    assertThat(sales.read("new").state()).contains(DictValue.of("best_bid", 8));
  }

  @Test
  void aRenameWithoutTheMarkIsNotTakenForADefault() {
    deploy(Unmarked.class);
    assertThat(get("old").cause()).isInstanceOf(Unavailable.class).hasMessageContaining("@Formerly");
    assertThat(sales.page("", 10, "funds=null").cause()).hasMessageContaining("holdfast migrate sale/");
  }

  @Test
  void whatOnlyTheUpgradeKnowsIsNeitherSearchedNorReadAsNull() {
    record Change(String key, long number, OtherProgram.State state) { }
    deploy(Upgraded.class);
    assertThat(sales.done(get("old"))).isEqualTo(DictValue.of("funds", 5));
    assertThat(keys("funds>0")).isEqualTo(keys("best_bid>0")).containsExactly("old");
    assertThatThrownBy(() -> read("old", Upgraded.State.class)).hasMessageContaining("has not upgraded it");
    assertThatThrownBy(ActorState.of(sales.read("old"), OtherProgram.State.class)::state)
        .hasMessageContaining("holdfast migrate sale/");
    assertThatThrownBy(() -> JavaValues.toJava(JavaValues.toValue(sales.read("old")), Change.class))
        .hasMessageContaining("holdfast migrate");
  }

  @Test
  void aFieldThatARaisedVersionHasOnlyAddedIsWhatTheUpgradeGives() {
    deploy(Express.class);
    set("new", new Express.State(1L, Optional.of(true)));
    assertThat(keys("express=true")).containsExactly("new");
    assertThat(keys("express=false")).containsExactly("old");
    assertThat(keys("express=null")).isEmpty();
  }

  @Test
  void aClassNeedsItsUpgradeAlsoIfOnlyTheMeaningHasChanged() {
    deploy(InCents.class);
    assertThat(keys("best_bid>100")).containsExactly("old");
    assertThatThrownBy(() -> read("old", First.State.class)).hasMessageContaining("has not upgraded it");
    assertThat(keys("best_bid?=5")).containsExactly("old");
  }

  @Test
  void anEditThatTheUpgradeWouldDropIsRefused() {
    deploy(Upgraded.class);
    assertThat(sales.mend("old", "funds=9").cause()).hasMessageContaining("holdfast migrate sale/");
    sales.done(sales.mend("old", "best_bid=9"));
    assertThat(sales.read("old").state()).contains(DictValue.of("funds", 9));
  }

  @Test
  void anEditAtAHostThatHasJustStartedWaitsToLearnWhetherTheRollbackGoesOn() {
    sales.prefix = "savings/";
    sales.deploy(Savings.SecondSavings.class);
    sales.done(sales.call("1", "book", Arguments.positional(Value.of(0), Value.of(0), Value.of(3))));
    Promise<Void> admission = Promise.promise();
    sales.classes.admitWith(Future::succeededFuture, code -> admission.future());
    sales.classes.storeVersion("savings", 1);
    Future<Value> edit = sales.mend("1", "cents=900");
    admission.complete();
    sales.done(edit);
    assertThat(sales.read("1").state()).contains(DictValue.of("euros", 9));
  }

  @Test
  void anEditUnderTheNewNameLeavesNoValueUnderTheOldOne() {
    deploy(Renamed.class);
    sales.done(sales.mend("old", "funds=9"));
    assertThat(sales.read("old").state()).contains(DictValue.of("funds", 9));
    sales.done(sales.mend("old", "bestBid=8"));
    assertThat(sales.read("old").state()).contains(DictValue.of("funds", 8));
  }

  // ---------------------------------------------------------------- calls that wait

  interface One {
    record Mail(String to) { }

    interface Mailer {
      void send(Mail mail);
    }

    @SharedType("post")
    interface Post {
      Future<Void> post();

      @Internal(false)
      Future<Void> sent(String from, String to);
    }

    class PostActor extends Actor<Mail> implements Post {
      @Override
      protected Mail initial() {
        return new Mail("");
      }

      @Override
      public Future<Void> post() {
        task(Mailer.class, Mailer::send, new Mail("bob")).then(Post::sent, "ann", "bob");
        return Future.succeededFuture();
      }

      @Override
      public Future<Void> sent(String from, String to) {
        setState(new Mail(to));
        return Future.succeededFuture();
      }
    }
  }

  interface Careless {
    record Mail(String recipient) { }

    interface Mailer {
      void send(Mail mail);
    }
  }

  interface Two {
    record Mail(@Formerly("to") String recipient) { }

    interface Mailer {
      @Formerly("send")
      void deliver(Optional<String> copy, Mail mail);
    }

    @SharedType("post")
    interface Post {
      Future<Void> post();

      @Internal(false)
      @Formerly("sent")
      Future<Void> delivered(String to, String from);
    }

    class PostActor extends Actor<Mail> implements Post {
      @Override
      protected Mail initial() {
        return new Mail("");
      }

      @Override
      public Future<Void> post() {
        task(Mailer.class, Mailer::deliver, Optional.empty(), new Mail("bob"))
            .then(Post::delivered, "bob", "ann");
        return Future.succeededFuture();
      }

      @Override
      public Future<Void> delivered(String to, String from) {
        setState(new Mail(to));
        return Future.succeededFuture();
      }
    }
  }

  @Test
  void aWaitingTaskGetsNoNullAndGoesOnWithTheMarks() {
    List<String> mailed = new ArrayList<>();
    ActorKit<One.Post> kit = ActorKit.of(One.PostActor.class, "1");
    kit.actor().post();
    kit.stub(Careless.Mailer.class, mail -> mailed.add(mail.recipient())).advance(Duration.ofMinutes(1));
    assertThat(mailed).isEmpty();
    assertThat(kit.failed()).singleElement().satisfies(waiting -> {
      assertThat(waiting.error()).contains("'to' in 'mail'", "'recipient'", "@Formerly");
      assertThat(waiting.call().args()).isEqualTo(Value.list(DictValue.of("to", "bob")));
    });
    kit.restart(Actors.of(Two.PostActor.class)).stub(Two.Mailer.class, (copy, mail) -> mailed.add(mail.recipient()))
        .advance(Duration.ofMinutes(1));
    assertThat(mailed).containsExactly("bob");
    assertThat(kit.state(Two.Mail.class)).contains(new Two.Mail("bob"));
    assertThat(kit.warnings()).isEmpty();
  }

  @Test
  void theOldClassesRunWhatWaitsUnderTheNewNames() {
    List<String> mailed = new ArrayList<>();
    ActorKit<Two.Post> kit = ActorKit.of(Two.PostActor.class, "1");
    kit.stub(Two.Mailer.class, (copy, mail) -> {
      throw new IllegalStateException("the server is down");
    }).actor().post();
    kit.restart(Actors.of(One.PostActor.class)).stub(One.Mailer.class, mail -> mailed.add(mail.to()))
        .advance(Duration.ofMinutes(1));
    assertThat(mailed).containsExactly("bob");
    assertThat(kit.state(One.Mail.class)).contains(new One.Mail("bob"));
  }

  // ---------------------------------------------------------------- marks

  static class Misplaced extends Holding<Misplaced.State> {
    @StateVersion(2)
    record State(@Default("EUR") String currency, @Formerly("currency") String unit) { }

    Misplaced() {
      super(new State("", ""));
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return initial();
    }

    @Override
    @Formerly("fetch")
    public Future<Value> get() {
      return super.get();
    }
  }

  @Test
  void aClassWithMarksWithoutEffectIsRefusedWithAllOfThem() {
    assertThatThrownBy(() -> ActorKit.of(Misplaced.class, "1")).hasMessageContainingAll(
        "@Default has no effect on 'currency'", "still in use", "put them on the operation",
        "@StateVersion has no effect", "never runs");
  }
}

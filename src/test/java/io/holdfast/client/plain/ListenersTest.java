package io.holdfast.client.plain;

import static io.holdfast.client.ListenerNotice.Kind.ENDED;
import static io.holdfast.client.ListenerNotice.Kind.MISSED;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Wait;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.beans.IndexedPropertyChangeEvent;
import java.beans.PropertyChangeListener;
import java.beans.PropertyChangeSupport;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lambdas, objects and queues as the listeners of an object in memory, over the bridge. */
class ListenersTest extends WithHost {
  public interface Feed {
    Future<Void> addListener(Consumer<String> listener);

    Future<Boolean> removeListener(Consumer<String> listener);

    Future<Void> addSlow(SlowListener listener);

    Future<Void> publish(String text);

    Future<Void> flood(int count, int length);

    Future<Integer> count();
  }

  public interface SlowListener {
    Future<Void> on(String text);
  }

  public static class News {
    private final List<Consumer<String>> listeners = new ArrayList<>();

    public void addListener(Consumer<String> listener) {
      listeners.add(listener);
    }

    public boolean removeListener(Consumer<String> listener) {
      return listeners.removeIf(each -> each == listener);
    }

    public void addSlow(SlowListener listener) {
      listeners.add(listener::on);
    }

    public void publish(String text) {
      listeners.forEach(each -> each.accept(text));
    }

    public void flood(int count, int length) {
      IntStream.range(0, count).forEach(i -> publish(i + " ".repeat(length)));
    }

    public int count() {
      return listeners.size();
    }
  }

  private String name;
  private SharedObjects client;
  private Feed feed;
  private Heard heard;

  @BeforeEach
  void shareNews() {
    name = share(new News(), deployment -> deployment.listenerRemoval(News.class, "removeListener"));
    client = connect(port);
    feed = client.existing(Feed.class, name);
    heard = new Heard().withNoticesOf(client);
  }

  @AfterEach
  void closeClient() {
    await(client.close());
  }

  @Test
  void eventsArriveInOrderUntilTheListenerIsRemoved() {
    Consumer<String> listener = heard::add;
    feed.addListener(listener); // the next call must not overtake this one, which waits for the first poll
    await(feed.flood(5_000, 0));
    heard.expect(IntStream.range(0, 5_000).mapToObj(String::valueOf).toArray());
    assertThat(detail(name, "listeners")).isEqualTo(1L);

    assertThat(await(client.existing(Feed.class, name).removeListener(listener))).isTrue();
    assertThat(detail(name, "listeners")).isEqualTo(0L);
    feed.publish("unheard");
    feed.addListener(listener);
    feed.publish("again");
    heard.expect("again");
  }

  @Test
  void aListenerRunsOnItsCallersContextAndMayCallBack() {
    Context context = ((VertxInternal) vertx()).createEventLoopContext();
    await(Future.<Void>future(added -> context.runOnContext(there -> feed.addListener(text -> {
      heard.add(Vertx.currentContext() == context);
      feed.count().onSuccess(heard::add);
    }).onComplete(added))));
    feed.publish("a");
    heard.expect(true, 1);
  }

  @Test
  void theListenerOfAnOrdinaryThreadMayBlockAndFail() {
    try (LogLines log = new LogLines("io.holdfast.client.LocalListener").quiet()) {
      feed.addListener(text -> heard.add(Integer.parseInt(text) + feed.count().await()));
      feed.publish("no number");
      feed.publish("6");
      heard.expect(7);
      assertThat(log.messages()).singleElement().asString().contains(name, "has failed");
    }
  }

  @Test
  void aSlowListenerIsToldOfItsGapAndHoldsUpNobody() {
    Promise<Void> awake = Promise.promise();
    await(feed.addSlow(text -> {
      heard.add(text.strip());
      return awake.future();
    }));
    feed.publish("first");
    heard.expect("first");
    await(feed.flood(40, 1 << 20));
    Heard other = new Heard();
    await(objects.existing(Feed.class, name).addListener(other::add));
    feed.publish("last");
    other.expect("last");

    awake.complete();
    heard.expect(MISSED);
    int first = Integer.parseInt((String) heard.next());
    assertThat(first).isBetween(24, 39);
    heard.expect(IntStream.range(first + 1, 40).mapToObj(String::valueOf).toArray());
    heard.expect("last");
  }

  @Test
  void manySlowListenersTogetherHaveALimit() {
    Promise<Void> awake = Promise.promise();
    List<SharedObjects> slow = Stream.generate(() -> await(SharedObjects.connect(vertx()))).limit(6).toList();
    for (SharedObjects each : slow) {
      each.onListenerNotice(notice -> heard.add(notice.kind()));
      await(each.existing(Feed.class, name).addSlow(text -> awake.future()));
    }
    await(feed.flood(13, 1 << 20)); // fits into each mailbox, but not into all
    awake.complete();
    slow.forEach(each -> heard.expect(MISSED));
    slow.forEach(SharedObjects::close);
  }

  @Test
  void eventsFitThroughSmallFrames() {
    Bridge narrow = await(Bridge.start(host(), new BridgeOptions(KEY).setAddress("127.0.0.1", 0)
        .setFrameBytes(1 << 16)));
    SharedObjects its = connect(narrow.port());
    await(its.existing(Feed.class, name).addListener(text -> heard.add(text.strip())));
    feed.flood(30, 5_000);
    heard.withNoticesOf(its).expect(IntStream.range(0, 30).mapToObj(String::valueOf).toArray());
    feed.flood(1, 100_000);
    heard.expect(ENDED);
    await(its.existing(Feed.class, name).addListener(heard::add));
    feed.publish("again");
    heard.expect("again");
    await(its.close());
  }

  @Test
  void eachListenerGetsItsOwnCopyOfACommonEvent() {
    String source = share(new Object() {
      public void tell(Consumer<List<Number>> one, Consumer<List<Number>> other) {
        List.of(one, other).forEach(each -> each.accept(List.of(1L)));
        one.accept(List.of(1.0));
      }
    });
    interface Teller {
      void tell(Consumer<List<Number>> one, Consumer<List<Number>> other);
    }
    client.existing(Teller.class, source).tell(list -> heard.add(list.remove(0)), heard::add);
    heard.expect(1L, List.of(1L), 1.0);
  }

  @Test
  void anEventThatIsTooLargeIsAGap() {
    feed.addListener(heard::add);
    await(feed.flood(1, 3 << 20));
    feed.publish("next");
    heard.expect(MISSED, "next");
  }

  @Test
  void eachEventComesOnceThroughBrokenConnections() {
    CuttingProxy network = await(new CuttingProxy(vertx(), port).open());
    SharedObjects cut = connect(network.port());
    heard.withNoticesOf(cut);
    await(cut.existing(Feed.class, name).addListener(heard::add));
    for (int round = 0; round < 6; round++) {
      network.swallow(round % 2 == 0);
      await(feed.publish("before " + round));
      network.cut();
      await(feed.publish("after " + round));
      heard.expect("before " + round, "after " + round);
    }
    await(cut.close().eventually(network::close));
  }

  @Test
  void aListenerEndsWithItsSessionAndItsOwnerIsTold() {
    CuttingProxy network = await(new CuttingProxy(vertx(), port).open());
    SharedObjects cut = await(SharedObjects.connect(vertx(),
        BridgeAddress.of("127.0.0.1", network.port(), KEY).withLeaseMs(0)));
    heard.withNoticesOf(cut);
    await(cut.existing(Feed.class, name).addListener(heard::add));
    network.cut();
    heard.expect(ENDED);
    until("the object has no listener", () -> await(feed.count()) == 0);
    await(cut.close().eventually(network::close));
  }

  @Test
  void manyListenersThatEndTogetherCauseOneWarning() {
    SharedObjects unheeding = connect(port);
    Feed same = unheeding.existing(Feed.class, name);
    await(Future.all(IntStream.range(0, 100).mapToObj(i -> same.addListener(text -> heard.add(i))).toList()));
    String next = share(new News());
    await(unheeding.existing(Feed.class, next).addListener(heard::add));
    try (LogLines lines = new LogLines("io.holdfast.client.ListenerFeeds").quiet()) {
      for (String each : List.of(name, next)) {
        await(objects.drop(each));
        until("a warning", () -> lines.messages().stream().anyMatch(line -> line.contains("'" + each + "' has ended")));
      }
      assertThat(lines.messages()).hasSize(2);
    }
    await(unheeding.close());
  }

  @Test
  void aListenerEndsWithItsObject() {
    await(feed.addListener(heard::add));
    await(objects.drop(name));
    heard.expect(ENDED);
  }

  @Test
  void aQueueGetsItemsUntilItsSessionEnds() {
    SharedQueue<Value> queue = objects.queue(name + "-events", Value.class, new QueueOptions().setMaxsize(2));
    await(client.call(name, "add_listener", queue));
    await(feed.flood(5, 0));
    IntStream.range(0, 5).forEach(i -> assertThat(await(queue.get())).hasToString("('accept', ['" + i + "'])"));
    await(client.close());
    assertThat(await(queue.get())).hasToString("('$ended', [])");
    until("the object has no listener", () -> call(name, "count").equals(0L));
  }

  @Test
  void aQueueThatNobodyReadsStopsGrowing() {
    SharedQueue<Value> queue = objects.queue(name + "-events", Value.class);
    await(client.call(name, "add_listener", queue));
    await(feed.flood(30_000, 0));
    int taken = 0;
    until("the queue is long", () -> await(queue.size()) >= 10_000);
    while (taken < 30_000) {
      assertThat(await(queue.size())).isLessThan(11_000);
      taken += await(queue.getMany(2_000, Wait.forever())).size();
    }
    assertThat(await(client.call(name, "remove_listener", queue)).truth()).isTrue();
  }

  @Test
  void anotherObjectGetsCallsUntilItIsGone() {
    String ear = share(new Object() {
      public void accept(String text) {
        heard.add(text);
      }
    });
    feed.addListener(client.blocking().existing(Consumer.class, ear, String.class));
    feed.flood(3, 0);
    heard.expect("0", "1", "2");
    await(objects.drop(ear));
    feed.publish("nobody hears");
    until("the object has no listener", () -> await(feed.count()) == 0);
  }

  public interface Bound {
    void addPropertyChangeListener(PropertyChangeListener listener);

    void addPropertyChangeListener(String property, PropertyChangeListener listener);

    void removePropertyChangeListener(PropertyChangeListener listener);

    void firePropertyChange(String property, int before, int after);

    void fireIndexedPropertyChange(String property, int index, Object before, Object after);
  }

  @Test
  void theJdksPropertyChangeSupportWorksUnmodified() {
    String support = share(new PropertyChangeSupport("bean"),
        deployment -> deployment.listenerRemoval(PropertyChangeSupport.class, "removePropertyChangeListener"));
    Bound bound = client.blocking().existing(Bound.class, support);
    PropertyChangeListener all = event -> heard.add(List.of(event.getSource(), event.getOldValue(),
        event.getNewValue()));
    bound.addPropertyChangeListener(all);
    bound.addPropertyChangeListener("row", event -> heard.add(((IndexedPropertyChangeEvent) event).getIndex()));
    bound.firePropertyChange("age", 1, 2);
    bound.removePropertyChangeListener(all);
    bound.fireIndexedPropertyChange("row", 7, "a", "b");
    heard.expect(List.of(bound, 1, 2), 7);

    bound.addPropertyChangeListener(all);
    await(client.close());
    until("the listener is removed", () -> call(support, "has_listeners", "age").equals(false));
  }

  private String deploy(Supplier<Future<?>> start) {
    return await(vertx().deployVerticle(context -> start.get()));
  }

  @Test
  void aListenerEndsWithTheLastVerticleThatHasPassedIt() {
    Consumer<String> listener = text -> heard.add(Vertx.currentContext().deploymentID());
    String first = deploy(() -> feed.addListener(listener));
    String second = deploy(() -> feed.removeListener(listener).compose(removed -> feed.addListener(listener)));
    await(vertx().undeploy(first));
    feed.publish("a");
    heard.expect(second);

    await(vertx().undeploy(second));
    String third = deploy(() -> feed.addListener(listener));
    feed.publish("b");
    heard.expect(third);
    until("only the third has a listener", () -> await(feed.count()) == 1);

    await(vertx().undeploy(third));
    feed.publish("c");
    until("the object has no listener", () -> await(feed.count()) == 0);
    feed.addListener(heard::add);
    feed.publish("nothing came twice");
    heard.expect("nothing came twice");
  }

  @Test
  void aVerticleWithItsOwnClientLeavesNoListener() {
    await(vertx().undeploy(deploy(() -> SharedObjects.connect(vertx())
        .compose(own -> own.existing(Feed.class, name).addListener(heard::add)))));
    feed.publish("unheard");
    until("the object has no listener", () -> await(feed.count()) == 0);
  }

  @Test
  void aClassThatHoldsItsListenersWeaklyKeepsThem() {
    Feed weak = client.existing(Feed.class, share(new Object() {
      private final Set<Consumer<String>> listeners = Collections.newSetFromMap(new WeakHashMap<>());

      public void addListener(Consumer<String> listener) {
        listeners.add(listener);
      }

      public int count() {
        System.gc();
        return new ArrayList<>(listeners).size();
      }
    }));
    await(weak.addListener(heard::add));
    assertThat(await(weak.count())).isOne();
  }

  @Test
  void aFunctionThatMustHaveRunWhenTheCallReturnsIsNoListener() {
    assertThat(detail(share(new ArrayList<String>()), "left_out").toString()).contains("for_each(");
    assertThat(detail(share(Optional.of("a")), "left_out").toString()).contains("if_present(");
  }

  @Test
  void wrongListenersAndObjectsAreRefusedWithTheirRemedy() {
    assertThat(failureOf(client.call(name, "add_listener", "text"))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("a function or object from a client");
    assertThat(failureOf(client.call(name, "add_listener", new RefValue("another.1", "$function", 0))))
        .isInstanceOf(BadArguments.class);
    assertThat(failureOf(client.call(name, "$events", 7))).isInstanceOf(BadArguments.class);
    await(objects.counter("no-class").get());
    assertThat(failureOf(client.existing(Feed.class, "no-class").addListener(heard::add)))
        .isInstanceOf(NoSuchOperation.class).hasMessageContaining("SharedVerticle");
    assertThat(await(feed.count())).isZero();
  }

  /** Finds a listener without a search. */
  public static class Crowd {
    private final Set<Consumer<String>> listeners = Collections.newSetFromMap(new IdentityHashMap<>());

    public void addListener(Consumer<String> listener) {
      listeners.add(listener);
    }

    public boolean removeListener(Consumer<String> listener) {
      return listeners.remove(listener);
    }

    public int count() {
      return listeners.size();
    }
  }

  @Test
  @LongTest
  void removedListenersAreFreedAndOnlyOthersCountForTheLimit() {
    name = share(new Crowd(), deployment -> deployment.listenerRemoval(Crowd.class, "removeListener"));
    feed = client.existing(Feed.class, name);
    Consumer<String> first = heard::add;
    WeakReference<Object> freed = new WeakReference<>(first);
    feed.addListener(first);
    feed.removeListener(first);
    first = null;
    inRounds(30_000, () -> {
      Consumer<String> listener = heard::add;
      feed.addListener(listener);
      return feed.removeListener(listener);
    });
    until("the client lets go, too", () -> {
      System.gc();
      return detail(name, "listeners").equals(0L) && freed.refersTo(null);
    });

    inRounds(25_000, () -> feed.addListener(heard::add));
    assertThat(failureOf(feed.addListener(heard::add))).isInstanceOf(TooLarge.class)
        .hasMessageContaining("25000 listeners of this client");
    List<SharedObjects> others = Stream.generate(() -> await(SharedObjects.connect(vertx()))).limit(3).toList();
    others.stream().map(each -> each.existing(Feed.class, name))
        .forEach(its -> inRounds(25_000, () -> its.addListener(heard::add)));
    assertThat(failureOf(objects.existing(Feed.class, name).addListener(heard::add)))
        .hasMessageContaining("100000 listeners, the limit");
    others.forEach(SharedObjects::close);
    until("their listeners are removed", () -> await(feed.count()) == 25_000);
  }

  static void inRounds(int count, Supplier<Future<?>> call) {
    for (int made = 0; made < count; made += 1_000) {
      await(Future.all(Stream.generate(call).limit(1_000).toList()));
    }
  }
}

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
import io.holdfast.client.plain.PassedProxiesTest.Ear;
import io.holdfast.client.plain.PassedProxiesTest.Eardrum;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.model.StateForm;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.beans.PropertyChangeListener;
import java.beans.PropertyChangeSupport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listeners and proxies in the state of a durable object, through a restart of its host. */
@Timeout(120)
class StoredReferencesTest {
  public interface ShopView {
    Future<Void> listen(Consumer<String> listener);

    Future<Boolean> unlisten(Consumer<String> listener);

    Future<Void> listenForNow(Consumer<String> listener);

    Future<Void> bind(String property, PropertyChangeListener listener);

    Future<Void> keep(Ear ear, SharedQueue<String> queue);

    Future<Ear> ear();

    Future<Integer> sell(String item);

    Future<Void> sellSlowly(String item);

    Future<Void> spoil();

    Future<Void> spoilLater();

    Future<Ear> child();

    Future<Integer> listeners();
  }

  public static class Shop {
    List<Consumer<String>> listeners = new ArrayList<>();
    List<SharedQueue<String>> queues = new ArrayList<>();
    Ear ear;
    String ballast = "";
    int sold;
    final Context context = Vertx.currentContext();
    private final PropertyChangeSupport changes = new PropertyChangeSupport(this);
    private final transient List<Consumer<String>> forNow = new ArrayList<>();

    public void listen(Consumer<String> listener) {
      listeners.add(listener);
    }

    public boolean unlisten(Consumer<String> listener) {
      return listeners.remove(listener);
    }

    public void listenForNow(Consumer<String> listener) {
      forNow.add(listener);
    }

    public void bind(String property, PropertyChangeListener listener) {
      changes.addPropertyChangeListener(property, listener);
    }

    public void keep(Ear its, SharedQueue<String> queue) {
      ear = its;
      queues.add(queue);
    }

    public Ear ear() {
      return ear;
    }

    public Future<Integer> sell(String item) {
      changes.firePropertyChange("sold", sold, ++sold);
      listeners.forEach(each -> each.accept(item));
      queues.forEach(each -> each.put(item));
      return ear == null ? Future.succeededFuture(sold) : ear.hear(item);
    }

    /** The next call then waits, and begins as soon as this one ends. */
    public Future<Void> sellSlowly(String item) {
      return Vertx.currentContext().owner().timer(20).compose(later -> sell(item)).mapEmpty();
    }

    /** Its event has time to leave before the call is taken back. */
    public Future<Void> spoil() {
      sell("spoilt");
      ballast = "x".repeat(2 << 20);
      return Vertx.currentContext().owner().timer(20);
    }

    public void spoilLater() {
      Vertx.currentContext().owner().setTimer(1, later -> spoil());
    }

    public Ear child() {
      sell("never");
      return sound -> Future.succeededFuture(0);
    }

    public int listeners() {
      return listeners.size();
    }
  }

  public static class FormShop extends Shop implements StateForm<FormShop.State> {
    record State(List<Consumer<String>> listeners, List<SharedQueue<String>> queues, Ear ear, String ballast,
        int sold) {
    }

    @Override
    public State state() {
      return new State(List.copyOf(listeners), List.copyOf(queues), ear, ballast, sold);
    }

    @Override
    public void restore(State state) {
      listeners = new ArrayList<>(state.listeners);
      queues = new ArrayList<>(state.queues);
      ear = state.ear;
      ballast = state.ballast;
      sold = state.sold;
    }
  }

  @TempDir
  Path data;
  @Closing
  private Vertx ofHost;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final AtomicBoolean factoryFails = new AtomicBoolean();
  private volatile Shop active;
  private boolean hasForm;
  private CuttingProxy network;
  private SharedObjects client;
  private ShopView shop;
  private Heard heard;

  private void start(boolean withForm) {
    hasForm = withForm;
    network = await(new CuttingProxy(vertx, startHost()).open());
    client = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", network.port(), WithHost.KEY)));
    shop = client.existing(ShopView.class, "shop");
    heard = new Heard().withNoticesOf(client);
  }

  @AfterEach
  void closeClientFirst() {
    await(client.close());
  }

  private int startHost() {
    ofHost = Vertx.vertx();
    await(ofHost.deployVerticle((hasForm ? SharedVerticle.durable("shop", FormShop.class, FormShop::new)
        : SharedVerticle.durable("shop", Shop.class, () -> {
          if (factoryFails.getAndSet(false)) {
            throw new IllegalStateException("not now");
          }
          return active = new Shop();
        }).afterRestore(Shop.class, restored -> { }).without("forNow")).listenerRemoval(Shop.class, "unlisten")));
    await(ofHost.deployVerticle(SharedVerticle.durable("ear", Eardrum.class, Eardrum::new)));
    return await(Bridge.start(await(Host.start(ofHost, new HostOptions().setData(data))),
        new BridgeOptions(WithHost.KEY).setAddress("127.0.0.1", 0))).port();
  }

  private void restart() {
    await(ofHost.close());
    network.target(startHost());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenersAndProxiesContinueAfterARestart(boolean withForm) {
    start(withForm);
    Consumer<String> listener = heard::add;
    SharedQueue<String> queue = client.queue("sold", String.class);
    shop.listen(listener);
    shop.keep(client.existing(Ear.class, "ear"), queue);
    await(shop.sell("tea"));
    heard.expect("tea");
    assertThat(await(queue.get())).isEqualTo("tea");

    restart();
    assertThat(await(shop.sell("jam"))).isEqualTo(2);
    heard.expect(MISSED, "jam");
    assertThat(await(queue.get())).isEqualTo("jam");
    assertThat(await(shop.ear())).isEqualTo(client.existing(Ear.class, "ear"));
    assertThat(await(shop.unlisten(listener))).isTrue();
  }

  @Test
  void aPropertyChangeSupportIsStoredAndATransientListenerEnds() {
    start(false);
    shop.bind("sold", event -> heard.add(event.getNewValue()));
    await(shop.listenForNow(heard::add));
    restart();
    assertThat(List.of(heard.next(), heard.next())).containsExactlyInAnyOrder(MISSED, ENDED);
    shop.sell("tea");
    heard.expect(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallThatIsTakenBackSendsNoEvents(boolean withForm) {
    start(withForm);
    shop.listen(heard::add);
    assertThat(failureOf(shop.spoil())).isInstanceOf(TooLarge.class);
    assertThat(failureOf(shop.child())).hasMessageContaining("taken back").hasMessageContaining("is durable");
    assertThat(await(shop.sell("tea"))).isEqualTo(1);
    assertThat(Stream.generate(heard::next).filter(each -> each != MISSED).findFirst()).contains("tea");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenersMissNothingWhenACallIsRefusedForItsSize(boolean withForm) {
    start(withForm);
    Consumer<String> listener = heard::add;
    await(shop.listen(listener));
    SharedQueue<Object> queue = client.queue("events", Object.class);
    await(client.call("shop", "listen", queue));
    for (String item : List.of("tea", "jam", "ham")) { // without a pause, so that events are on their way
      shop.sell(item);
      shop.spoil();
    }
    assertThat(failureOf(shop.spoil())).isInstanceOf(TooLarge.class).hasMessageContaining("SharedVerticle.perKey");
    await(shop.sell("rye"));
    heard.expect("tea", "jam", "ham", "rye");
    for (String item : List.of("tea", "jam", "ham", "rye")) {
      assertThat(await(queue.get())).isEqualTo(Value.tuple(Value.of("accept"), Value.list(Value.of(item))));
    }
    assertThat(await(shop.unlisten(listener))).isTrue();
  }

  @Test
  void aCallThatIsTakenBackSendsNoEventThoughTheCallBeforeHasSentTheSame() {
    start(false);
    shop.listen(item -> heard.add("one " + item));
    await(shop.listen(item -> heard.add("other " + item)));
    shop.sellSlowly("spoilt");
    assertThat(failureOf(shop.spoil())).isInstanceOf(TooLarge.class);
    shop.sell("tea");
    heard.expect("one spoilt", "other spoilt", "one tea", "other tea");
  }

  @Test
  void theEventsOfANewListenerWaitForTheNoticeThatTheLastOneHasEnded() {
    start(false);
    await(shop.listenForNow(heard::add));
    client.onListenerNotice(notice -> {
      shop.listen(heard::add).compose(added -> shop.sell("tea")).compose(sold -> shop.sell("jam")).await();
      heard.add(notice.kind());
    });
    shop.spoil();
    heard.expect(ENDED, "tea", "jam");
  }

  @Test
  void listenersMissNothingWhenTheFirstCallsAfterARestartAreRefused() {
    start(false);
    await(shop.listen(heard::add));
    restart();
    heard.expect(MISSED);
    for (int i = 0; i < 2; i++) {
      assertThat(failureOf(shop.spoil())).isInstanceOf(TooLarge.class);
    }
    shop.sell("tea");
    heard.expect("tea");
  }

  @Test
  void listenersHearOfATimersChangeOnlyWhenItCanBeStored() {
    start(false);
    await(shop.listen(heard::add));
    await(shop.spoilLater());
    until("the change is found", () -> !await(client.host().overview()).stuck().isEmpty());
    assertThat(failureOf(shop.sell("jam"))).isInstanceOf(TooLarge.class);
    heard.add("nothing so far");
    active.context.runOnContext(there -> active.ballast = "");
    heard.expect("nothing so far", "spoilt");
    assertThat(await(shop.sell("tea"))).isEqualTo(2);
    heard.expect("tea");
  }

  @Test
  void listenersContinueWhenTheFactoryFailsAfterARefusedCall() {
    start(false);
    await(shop.listen(heard::add));
    await(shop.sell("tea"));
    heard.expect("tea");
    factoryFails.set(true);
    assertThat(failureOf(shop.spoil())).isInstanceOf(TooLarge.class);
    heard.expect(MISSED);
    await(shop.sell("jam"));
    heard.expect("jam");
  }

  @Test
  void aTransientListenerEndsWithTheInstanceWhoseCallIsRefused() {
    start(false);
    await(shop.listen(heard::add));
    await(shop.listenForNow(heard::add));
    await(shop.sell("tea"));
    heard.expect("tea");
    shop.spoil();
    heard.expect(ENDED);
    shop.sell("jam");
    heard.expect("jam");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEndedListenerLeavesTheState(boolean withForm) {
    start(withForm);
    SharedObjects other = await(client.openAnother(0));
    await(other.existing(ShopView.class, "shop").listen(heard::add));
    assertThat(await(client.call("shop", "facts", 0)).toString()).contains("$function").doesNotContain(other.session());
    await(other.close());
    until("it is removed", () -> !await(client.call("shop", "facts", 0)).toString().contains("$function"));
    restart();
    assertThat(await(shop.listeners())).isZero();
  }
}

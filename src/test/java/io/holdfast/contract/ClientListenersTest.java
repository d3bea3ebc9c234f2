package io.holdfast.contract;

import static io.holdfast.kit.Await.await;

import io.holdfast.actor.Self;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.cli.NodeProgram;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.beans.PropertyChangeListener;
import java.beans.PropertyChangeSupport;
import java.rmi.Remote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Listeners, children and the changes of a dict in the Python and Node clients, with Java objects in a real host. */
@LongTest
class ClientListenersTest extends ContractHost {
  private CuttingProxy network;

  public interface Talk extends Remote {
    String name();

    void join(Consumer<String> listener);

    boolean leave(Consumer<String> listener);

    void say(String text, int times);
  }

  public interface Usher {
    void onOpened(Talk talk);

    void onCounted(int talks);
  }

  private record OpenTalk(String name, List<Consumer<String>> listeners) implements Talk {
    @Override
    public void join(Consumer<String> listener) {
      listeners.add(listener);
    }

    @Override
    public boolean leave(Consumer<String> listener) {
      return listeners.remove(listener);
    }

    @Override
    public void say(String text, int times) {
      for (int i = 0; i < times; i++) {
        listeners.forEach(listener -> listener.accept(text));
      }
    }
  }

  public static class Foyer {
    private final Map<String, Talk> talks = new LinkedHashMap<>();
    private final List<Usher> ushers = new ArrayList<>();
    private final PropertyChangeSupport properties = new PropertyChangeSupport(this);

    public Talk open(String name) {
      Talk talk = talks.computeIfAbsent(name, absent -> new OpenTalk(name, new ArrayList<>()));
      ushers.forEach(usher -> usher.onCounted(talks.size()));
      ushers.forEach(usher -> usher.onOpened(talk));
      return talk;
    }

    public List<Talk> talks() {
      return List.copyOf(talks.values());
    }

    public boolean has(Talk talk) {
      return talks.containsValue(talk);
    }

    public void addUsher(Usher usher) {
      ushers.add(usher);
    }

    public void observe(PropertyChangeListener listener) {
      properties.addPropertyChangeListener(listener);
    }

    public void rename(String title) {
      properties.firePropertyChange("title", null, title);
    }

    public Value echo(Value value) {
      return value;
    }
  }

  /** One for each key. */
  public static class Table {
    private final Self<Table> self;
    private final List<Consumer<String>> guests = new ArrayList<>();

    Table(Self<Table> self) {
      this.self = self;
    }

    public void join(Consumer<String> guest) {
      guests.add(guest);
    }

    void leave(Consumer<String> guest) {
      guests.remove(guest);
    }

    public void say(String text) {
      guests.forEach(guest -> guest.accept(text));
      if (text.equals("rude")) {
        throw new IllegalArgumentException("mind your words");
      } else if (text.equals("bye")) {
        self.delete();
      }
    }
  }

  /** Lets the clients' tests deploy objects and break their connections. */
  public class Stagehand {
    private int made;

    public Future<String> newFoyer() {
      String name = "foyer-" + ++made;
      return vertx().deployVerticle(SharedVerticle.ofPlain(name, new Foyer())).map(name);
    }

    public void cut() {
      network.cut();
    }

    public Future<Void> cutUntilNoticed() {
      return network.cutUntilNoticed(bridge()::connections);
    }
  }

  @BeforeAll
  void deploy() {
    network = await(new CuttingProxy(vertx(), bridgePort()).open());
    await(vertx().deployVerticle(SharedVerticle.ofPlain("stagehand", new Stagehand())));
    await(vertx().deployVerticle(SharedVerticle.perKey("table", Table.class, (key, self) -> new Table(self))
        .listenerRemoval(Table.class, "leave")));
  }

  @Test
  void inNode() throws Exception {
    NodeProgram.run("src/test/node/listener_cases.mjs", "127.0.0.1:" + bridgePort(), "127.0.0.1:" + network.port(),
        KEY);
  }

  @Test
  void inPython() throws Exception {
    PythonScript.unittest(PythonScript.assumeForClient(), Map.of("HOLDFAST_TEST_HOST", "127.0.0.1:" + bridgePort(),
        "HOLDFAST_TEST_CUTTABLE", "127.0.0.1:" + network.port(), "HOLDFAST_TEST_KEY", KEY), 120,
        "tests.test_listeners");
  }
}

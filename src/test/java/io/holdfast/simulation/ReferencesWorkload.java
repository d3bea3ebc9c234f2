package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.DescribedInstance.StateFact;
import io.holdfast.object.instance.KeptState;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Listeners of a durable object, and the children and proxies of a singleton. A listener gets only committed events, in
 * the order of the log, and is told of each gap. A child's call reaches that child or none. Ended listeners leave the
 * state.
 */
final class ReferencesWorkload extends Workload {
  private static final String ROOM = "{4}room";
  private static final String DESK = "{5}desk";
  private static final RefValue LISTENER = new RefValue("1", ReferenceNames.FUNCTION, 0);

  private final Goal heard = new Goal("a listener gets an event");
  private final Goal reconnected = new Goal("a listener continues at another host without a gap");
  private final Goal restored = new Goal("a listener outlasts its leader");
  private final Goal ended = new Goal("a listener ends");
  private final Goal forwarded = new Goal("a child calls a proxy");
  private final Goal gone = new Goal("a child ends with its parent's instance");
  private final Map<String, Long> incarnations = new HashMap<>();
  private final Map<SimulatedClient, Subscription> subscriptions = new HashMap<>();
  private final Map<SimulatedClient, Map.Entry<String, RefValue>> tickets = new HashMap<>();
  private final KeptState room = new KeptState();
  private List<String> said = List.of();

  /** What a client's library would know. */
  private static final class Subscription {
    private Value stream = Value.of("");
    private Value next = Value.of(0);
    private boolean hasJoined;
    private boolean maySkip = true;
    private int last = -1; // in the log
    private SimulatedHost at;
  }

  public static final class Room {
    private final List<String> ids = new ArrayList<>();
    private final Set<Consumer<String>> listeners = new LinkedHashSet<>();

    public void join(Consumer<String> listener) {
      listeners.add(listener);
    }

    void removeListener(Consumer<String> listener) {
      listeners.remove(listener);
    }

    public boolean say(String id) {
      listeners.forEach(each -> each.accept(id));
      return ids.add(id);
    }

    public int size() {
      return listeners.size();
    }
  }

  public interface RoomView {
    Future<Boolean> say(String id);
  }

  public interface Ticket {
    Future<String> forward(String id);
  }

  public static final class Desk {
    public Ticket open(String ticket, RoomView room) {
      return id -> room.say(id).map(ticket);
    }
  }

  ReferencesWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    promises.watch(this::committed);
    // A pause can use up the wait for a class, and a singleton never runs a call again (docs/durable-objects.md).
    scene.refusals.add(call -> scene.hasHadSilentHost() && call.error().getMessage().contains("cannot be used now"));
    scene.refusals.add(call -> Set.of("open", "forward").contains(call.operation()) && call.error() instanceof Unknown);
    // Clients repeat a poll (docs/bridge-protocol.md).
    scene.refusals.add(call -> call.operation().equals(ReferenceNames.EVENTS));
    cluster.onStart = cluster.onStart.andThen(host -> host.ready().onSuccess(ready -> deploy(host)));
    cluster.hosts().forEach(this::deploy);
    world.until("the objects exist", Scene.HEALING_MS, () -> incarnations.size() == 2);
  }

  private void deploy(SimulatedHost at) {
    if (at.log != null) {
      at.entrance.execute(() -> {
        at.host().vertx().deployVerticle(SharedVerticle.durable(ROOM, Room.class, Room::new)
            .listenerRemoval(Room.class, "removeListener"));
        at.host().vertx().deployVerticle(SharedVerticle.singleton(DESK, Desk.class, Desk::new));
      });
    }
  }

  private void committed(StoredRecord record) {
    if (record instanceof JournalRecord.Made made && Set.of(ROOM, DESK).contains(made.object())) {
      incarnations.put(made.object(), made.incarnation());
    } else if (record instanceof StoredRecord.Turn turn && turn.incarnation() == incarnations.getOrDefault(ROOM, -1L)) {
      for (byte[] fact : turn.facts()) {
        int before = said.size();
        room.apply((StateFact) ObjectType.ofStanding(ROOM).facts().decode(fact));
        said = List.of(JavaValues.toJava(room.whole().state().get("ids"), String[].class));
        said.stream().skip(before).forEach(promises::ran);
      }
    }
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    if (client.session() == null) {
      return change(client, id, ROOM, "say", id);
    }
    return world.random.nextInt(4) == 0 ? useChild(client, id) : listen(client, id);
  }

  private Future<?> listen(SimulatedClient client, String id) {
    Subscription own = subscriptions.computeIfAbsent(client, first -> new Subscription());
    Future<?> open = own.stream.truth() ? Future.succeededFuture() : poll(client, own);
    return open.compose(polled -> own.hasJoined ? Future.succeededFuture()
            : client.call(ROOM, "join", LISTENER).onSuccess(joined -> own.hasJoined = true))
        .compose(joined -> change(client, id, ROOM, "say", id))
        .compose(done -> pollFor(client, own, id));
  }

  private Future<?> pollFor(SimulatedClient client, Subscription own, String id) {
    int before = own.last;
    return poll(client, own).compose(hasGap -> {
      if (hasGap || !own.hasJoined || own.last >= said.indexOf(id)) {
        return Future.succeededFuture();
      }
      world.require(own.last > before, () -> client + " has not heard " + id + ", and was not told");
      return pollFor(client, own, id);
    });
  }

  /** Completes with whether the client was told of a gap. */
  private Future<Boolean> poll(SimulatedClient client, Subscription own) {
    return client.call(ROOM, ReferenceNames.EVENTS, own.stream, own.next).map(DictValue.class::cast).map(answer -> {
      boolean hasGap = false;
      for (Value each : ((ListValue) answer.get("events")).items()) {
        List<Value> event = ((ListValue) each).items();
        if (event.get(1) == Value.none()) {
          hasGap = true;
          own.maySkip = true;
          restored.reach(ROOM);
        } else {
          hear(client, own, JavaValues.toJava(event.get(2), String[].class)[0]);
        }
      }
      if (answer.get("held") instanceof ListValue held && held.items().isEmpty()) {
        world.require(!own.hasJoined || !own.stream.equals(answer.get("stream")),
            () -> "the listener of " + client + " has vanished");
        if (own.hasJoined) {
          ended.reach(ROOM);
        }
        own.hasJoined = false;
        own.maySkip = true;
      }
      own.stream = answer.get("stream");
      own.next = answer.get("next");
      own.at = client.host();
      return hasGap;
    });
  }

  private void hear(SimulatedClient client, Subscription own, String id) {
    int index = said.indexOf(id);
    world.require(index >= 0, () -> client + " has heard " + id + " before it was durable");
    world.require(own.maySkip ? index > own.last : index == own.last + 1,
        () -> client + " has heard " + id + " after " + said.get(own.last) + ", but the log has " + said);
    (!own.maySkip && own.at != client.host() ? reconnected : heard).reach(ROOM);
    own.last = index;
    own.maySkip = false;
  }

  private Future<?> useChild(SimulatedClient client, String id) {
    Map.Entry<String, RefValue> ticket = tickets.get(client);
    if (ticket == null) {
      return client.call(DESK, "open", Value.of(id), new RefValue(ROOM, "room", incarnations.get(ROOM)))
          .onSuccess(child -> tickets.put(client, Map.entry(id, (RefValue) child)))
          .compose(child -> useChild(client, id));
    }
    return client.call(ticket.getValue().name(), "forward", Value.of(id)).onSuccess(answer -> {
      world.require(answer.equals(Value.of(ticket.getKey())), () -> id + " has reached another child: " + answer);
      promises.acknowledged(id);
      forwarded.reach(DESK);
    }).onFailure(failure -> {
      if (failure instanceof ObjectGone) {
        promises.neverRuns(id, "its child was gone");
        tickets.remove(client);
        gone.reach(DESK);
      }
    }).recover(tolerate(failure -> failure instanceof ObjectGone || failure instanceof Timeout)); // of the proxy's call
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    long alive = subscriptions.keySet().stream().filter(each -> each.session() != null).count();
    Value kept = world.await("the listeners", client.call(ROOM, "size"));
    world.require(((IntValue) kept).value() <= alive, () -> alive + " clients have left " + kept + " listeners");
  }
}

package io.holdfast.host.network;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds voters through the application's clustered event bus, so that hosts need no list of each other. A voter
 * publishes where it takes links, and a node without a log publishes an empty line to ask for that. An address admits
 * nobody, because each link checks the secret. Runs on the core's thread.
 */
@ApiStatus.Internal
public final class BusDiscovery {
  private static final String ADDRESS_PREFIX = "holdfast.voters.";
  private static final int LONGEST_LINE = 400;
  /** Hosts that run already get this time to dial a new one, before that may begin another cluster. */
  private static final int TICKS_TO_SEARCH = 8;
  /** A node that has found others goes on slowly, because the event bus may have been split. */
  private static final int TICKS_TO_REPEAT = 40;

  private final CoreThread core;
  private final Scheduler busThread;
  private final String address;
  private final Places places;
  private Future<MessageConsumer<Object>> consumer; // null until it is open
  private String own;
  private boolean isAsked;
  private long ticks;

  BusDiscovery(CoreThread core, Scheduler busThread, String clusterName, Places places) {
    this.core = core;
    this.busThread = busThread;
    this.places = places;
    address = addressOf(clusterName);
  }

  /** Where each host of that cluster listens that has a secret and runs on this event bus. */
  public static String addressOf(String clusterName) {
    return ADDRESS_PREFIX + clusterName;
  }

  /** Begins to listen. The place is empty if this node has no log. */
  void open(String place) {
    own = place;
    consumer = busThread.ask(() -> Future.succeededFuture(bus().consumer(address, message -> {
      if (message.body() instanceof String line && line.length() <= LONGEST_LINE && !line.equals(place)) {
        core.run(() -> hear(line));
      }
    })));
  }

  private void hear(String line) {
    isAsked |= line.isEmpty();
    places.hearAnnounced(line, core.nowMs());
  }

  /** Call this every {@value Links#TICK_MS} ms. */
  void tick(boolean isAlone) {
    if (++ticks % TICKS_TO_REPEAT == 0 || isAlone || isAsked || !hasSearched()) {
      isAsked = false;
      busThread.run(() -> bus().publish(address, own));
    }
  }

  boolean hasSearched() {
    return ticks >= TICKS_TO_SEARCH;
  }

  Future<Void> close() {
    return consumer == null ? Future.succeededFuture()
        : busThread.ask(() -> consumer.compose(MessageConsumer::unregister));
  }

  /** The method of the internal interface has another result type in Vert.x 5.0, and would not link there. */
  private EventBus bus() {
    return ((Vertx) core.vertx).eventBus();
  }
}

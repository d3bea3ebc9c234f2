package io.holdfast.simulation;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.model.JavaValues;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the workloads and the faults of one random run share: the cluster, its clients, and the books. */
final class Scene {
  /** After the faults, whatever waits must go on within this time. */
  static final int HEALING_MS = 20_000;
  private static final int WAIT_FOR_A_LEADER_MS = 30_000;
  private static final int LONGEST_AMBUSH_MS = 100;
  private static final Set<String> READS = Set.of("actor_state", "actor_states", "actor_entries",
      "read_as");

  final SimulatedCluster cluster;
  final World world;
  final Books books;
  final List<SimulatedClient> clients = new ArrayList<>();
  /** Here a workload names the calls that may be {@code Unavailable} or {@code Unknown} although a leader serves. */
  final List<Predicate<SimulatedClient.FailedCall>> refusals = new ArrayList<>();
  /** Clients begin no step meanwhile. */
  boolean isResting;
  /** The cluster has recovered from all faults, so no call may fail because of them. */
  boolean hasRecovered;
  /** Until when a host that runs was last cut off or paused; the greatest value while that lasts. */
  long silentUntilMs = Long.MIN_VALUE;
  /** The customer at which the step that begins now should aim; null for any. */
  String target;
  private final List<Promise<String>> ambushes = new ArrayList<>();
  private final List<SimulatedHost> stopping = new ArrayList<>();

  Scene(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
    books = new Books(world, cluster.promises);
    cluster.onWrite = (log, record) -> {
      if (record instanceof TurnRecord turn && turn.stamp() == null && Customer.NAMES.contains(turn.object())
          && turn.facts().stream().anyMatch(fact ->
              fact instanceof ActorFact.MessageSent || fact instanceof ActorFact.MessageFailed)) {
        ambushes.forEach(ambush -> ambush.tryComplete(turn.object()));
        ambushes.clear();
      }
    };
  }

  /**
   * Gives the next customer whose outcome or refusal a leader writes, or null if there is none for a while. The host
   * acts on such a record a millisecond later, so a step at a random time would hardly ever come in between.
   */
  Future<String> ambush() {
    Promise<String> ambush = Promise.promise();
    ambushes.add(ambush);
    world.after(LONGEST_AMBUSH_MS, ambush::tryComplete);
    return ambush.future();
  }

  /** Returns a new client, which moves to another host whenever its host dies. */
  SimulatedClient client(String name, long leaseMs, SimulatedHost at) {
    SimulatedClient client = new SimulatedClient(cluster, name, leaseMs);
    clients.add(client);
    client.onFailure = this::requireHiddenFailover;
    client.connect(at);
    return client;
  }

  /** A host that runs waits for the next leader, and sends it each call that may be repeated (docs/cluster.md). */
  private void requireHiddenFailover(SimulatedClient.FailedCall call) {
    boolean mayBeRepeated = call.isRepeatable() || READS.contains(call.operation());
    // A repeat whose actor has been deleted meanwhile cannot tell whether it has run (docs/guarantees.md).
    boolean metDeletion = call.operation().startsWith("mend_") && call.error().getMessage().contains("has no state");
    boolean showsFault = call.error() instanceof Unavailable
        || call.error() instanceof Unknown && mayBeRepeated && !metDeletion;
    world.require(!showsFault || isGone(call.at()) || call.afterMs() >= WAIT_FOR_A_LEADER_MS
        || refusals.stream().anyMatch(isRight -> isRight.test(call))
        || comesFromOlderClass(call.error()), () -> "a caller has noticed a failover: " + call);
  }

  /** While a host leads whose class is older than a value, that actor is unavailable (docs/reference/actors.md). */
  static boolean comesFromOlderClass(Throwable failure) {
    return failure.getMessage().contains("this version of the class is older")
        || failure.getMessage().contains("so this class is too old");
  }

  /** Returns true if a fault explains the failure. No fault may make an object vanish or break. */
  boolean excuses(Throwable failure) {
    return !hasRecovered && (failure instanceof Unknown || failure instanceof Unavailable || failure instanceof Denied
        || failure instanceof Cancelled);
  }

  /** Ends the run if the step fails, unless a fault explains that. */
  Future<?> expect(String what, Future<?> step) {
    return step.onFailure(e -> world.require(excuses(e), () -> what + " failed with " + e));
  }

  /** Has the customer's class read its state and entries, and compares them with the books. */
  Future<?> readStatement(SimulatedClient client, String actor) {
    Book first = books.of(actor);
    return client.call(actor, "statement").map(read -> JavaValues.toJava(read, Customer.Statement.class))
        .onSuccess(read -> world.require(books.since(first).map(Book::statement).anyMatch(read::equals),
            () -> "the statement of " + actor + " differs from the books\n" + read + "\n" + books.of(actor)));
  }

  /** As SIGTERM. Does nothing to a host that is paused, starts or stops. */
  void stop(SimulatedHost host) {
    if (host.runs() && host.ready().succeeded() && !stopping.contains(host)) {
      host.ask(Host::stop).onComplete(done -> world.afterUs(1, () -> kill(host)));
      stopping.add(host);
    }
  }

  /** Returns true if the host is dead or stops. */
  boolean isGone(SimulatedHost host) {
    return host.isDead() || stopping.contains(host);
  }

  void kill(SimulatedHost host) {
    host.kill();
    clients.stream().filter(client -> client.host() == host).forEach(SimulatedClient::connectAnywhere);
  }

  boolean hasHadSilentHost() {
    return silentUntilMs != Long.MIN_VALUE;
  }

  /** Ends all faults. */
  void heal() {
    world.note("HEALED");
    silentUntilMs = Math.min(silentUntilMs, world.nowMs());
    cluster.network.heal();
    cluster.hosts().forEach(host -> host.pause(false));
    world.until("the hosts that stop have ended", HEALING_MS, () -> stopping.stream().allMatch(SimulatedHost::isDead));
    cluster.hosts().stream().filter(SimulatedHost::isDead).forEach(host -> cluster.start(host.machine));
  }
}

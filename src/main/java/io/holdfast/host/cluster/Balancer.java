package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.cluster.Placement.Group;
import io.holdfast.host.cluster.Placement.Kind;
import io.holdfast.host.cluster.Placement.Move;
import io.holdfast.host.cluster.Placement.Site;
import io.holdfast.host.cluster.Placement.State;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.VoterIds;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs at the leader of partition 0. It has the logs of new partitions begun, and then makes the moves of the {@link
 * Placement}, one at a time. The leader of each partition carries them out. Runs on the core's thread.
 */
final class Balancer {
  private static final Logger logger = LoggerFactory.getLogger(Balancer.class);
  private static final long PAUSE_AFTER_FAILURE_MS = 2_000;
  private static final long LOOK_WHILE_EMPTYING_MS = 200;
  /** How long {@link #retire} waits for its answer. The moves go on after that. */
  private static final long LONGEST_EMPTYING_MS = 600_000;

  private final PartitionCores cores;
  private final Division division;
  private final Layouts layouts;
  private final Peers peers;
  private final NodeLink link;
  private final Census census;
  private final Scheduler clock;
  private final long replaceAfterMs;
  private final Map<String, Long> awaySinceMs = new HashMap<>(); // as far as this leader has seen
  private final Set<String> lost = new HashSet<>();
  private final List<Move> failed = new ArrayList<>(); // since there was last nothing else to do
  private boolean isMoving;
  private long restUntilMs = Long.MIN_VALUE;
  private String latestFailure = "";

  /** To the leader of a partition: a {@link Move}, and the voters that it was planned for. */
  @Message.Topic("partition.move")
  private record Order(String kind, String who, List<String> voters) implements Message<Void> {
  }

  Balancer(PartitionCores cores, Division division, PartitionCore.Node node, long replaceAfterMs) {
    this.cores = cores;
    this.division = division;
    this.replaceAfterMs = replaceAfterMs;
    layouts = node.layouts();
    peers = node.peers();
    link = node.link();
    clock = node.clock();
    census = new Census(peers, layouts);
    cores.forEachEver(core -> link.answer(core.index, Order.class, (from, said) -> core.voters
        .change(() -> carryOut(core, Kind.valueOf(said.kind), said.who, said.voters))));
  }

  /** The copies as this node sees them. On any thread. */
  Placement placement() {
    return census.take(host -> false);
  }

  void look() {
    if (!layouts.current().isDivided() || !cores.first().leads()) {
      awaySinceMs.clear();
      lost.clear();
      return;
    }
    Placement now = census.take(lost::contains);
    noteWhoIsAway(now);
    if (isMoving || clock.nowMs() < restUntilMs) {
      return;
    } else if (!layouts.current().founders().isEmpty()) {
      run(() -> found(now));
    } else if (now.next().isPresent()) { // what the hosts have said may be seconds old
      run(() -> peers.greetAll().compose(greeted -> clock.ask(() -> next(census.take(lost::contains))
          .filter(move -> cores.first().leads()).map(this::make).orElse(Future.succeededFuture()))));
    }
  }

  /** A move that has failed comes after all others, or one host that cannot be reached would stop every repair. */
  private Optional<Move> next(Placement now) {
    Placement others = now;
    for (Move move : failed) {
      others = move.kind() == Kind.ADD ? others.without(move.who(), -1) : others.without("", move.group().partition());
    }
    return others.next().or(() -> {
      failed.clear();
      return now.next();
    });
  }

  private void noteWhoIsAway(Placement now) {
    List<String> away = now.sites().stream().filter(site -> site.state() == State.AWAY || site.state() == State.LOST)
        .map(Site::host).toList();
    awaySinceMs.keySet().retainAll(away);
    lost.retainAll(away);
    for (String host : away) {
      if (clock.nowMs() - awaySinceMs.computeIfAbsent(host, first -> clock.nowMs()) >= replaceAfterMs
          && lost.add(host)) {
        logger.warn("host {} has been away for {} s, so other hosts get its copies, as far as there are any", host,
            replaceAfterMs / 1000);
      }
    }
  }

  private void run(Supplier<Future<?>> work) {
    isMoving = true;
    work.get().onComplete(done -> clock.run(() -> {
      isMoving = false;
      String failure = done.succeeded() ? "" : String.valueOf(done.cause().getMessage());
      if (done.failed()) {
        restUntilMs = clock.nowMs() + PAUSE_AFTER_FAILURE_MS;
      }
      if (done.failed() && !failure.equals(latestFailure) && cores.first().leads()) {
        logger.warn("could not place a partition yet, and tries again: {}", failure);
      }
      latestFailure = failure;
    }));
  }

  /** Asks each founder that has no copy yet to begin one. Nothing moves until all partitions have had a leader. */
  private Future<?> found(Placement now) {
    PartitionLayout layout = layouts.current();
    List<Future<String>> asked = new ArrayList<>();
    for (PartitionCore core : cores.all().subList(1, layout.count())) {
      List<String> voters = layout.founders().get(core.index).stream().map(host -> VoterIds.ofFounder(host, core.index))
          .toList();
      voters.forEach(voter -> nodeOf(voter).filter(node -> lacksCopy(node, core.index))
          .ifPresent(node -> asked.add(core.voters.askToVote(node, layout.cluster(), voters))));
    }
    boolean haveBegun = now.groups().stream().allMatch(group -> group.leader() != null);
    return Future.join(asked).transform(done -> haveBegun ? division.change(() -> layouts.current().withoutFounders())
        : done.failed() ? Future.failedFuture(done.cause()) : Future.succeededFuture());
  }

  private boolean lacksCopy(String node, int partition) {
    Share its = shareOf(node);
    return its.layout() > 0 && its.copyOf(partition).filter(Share.Copy::hasLog).isEmpty();
  }

  private Share shareOf(String node) {
    return Objects.requireNonNullElseGet(peers.all().get(node), peers::self).share();
  }

  private Optional<String> nodeOf(String voter) {
    return VoterIds.hostOf(voter).equals(peers.self().voter()) ? Optional.of(cores.first().leadership.nodeId())
        : peers.nodeOf(voter);
  }

  private Future<Void> make(Move move) {
    Group group = move.group();
    String node = nodeOf(group.leader()).orElseThrow();
    return link.ask(node, group.partition(), new Order(move.kind().name(), move.who(), group.voters()))
        .compose(moved -> clock.ask(() -> {
          if (move.kind() != Kind.LEAD) { // the next leader says so itself
            logger.info("host {} {} partition {}", VoterIds.hostOf(move.who()),
                move.kind() == Kind.ADD ? "has got a copy of" : "no longer keeps", group.partition());
          }
          return peers.greetAll();
        })).onSuccess(greeted -> clock.after(1, this::look)).onFailure(e -> clock.run(() -> failed.add(move)));
  }

  /** At the leader of the partition. @param voters those that the move was planned for */
  private Future<Void> carryOut(PartitionCore core, Kind kind, String who, List<String> voters) {
    if (!core.leads() || !Set.copyOf(core.voters.ids()).equals(Set.copyOf(voters))) {
      throw new Unavailable("partition " + core.index + " has another leader or other voters by now");
    }
    return switch (kind) {
      case ADD -> core.voters.giveVote(peers.nodeOf(who)
          .orElseThrow(() -> new Unavailable("the leader of partition " + core.index + " cannot reach host " + who)));
      case REMOVE -> core.voters.remove(who);
      case LEAD -> core.succession.move(who).compose(voted -> core.whenLed());
    };
  }

  // ---------------------------------------------------------------- what people ask for

  /** Lets a host that was removed have copies again. */
  Future<Void> welcome(String host) {
    return division.change(() -> !layouts.current().retired().contains(host) ? layouts.current()
        : layouts.current().withRetired(layouts.current().retired().stream().filter(other -> !other.equals(host))
            .toList()));
  }

  /** Has all copies of the host moved to others. Completes when it has none. */
  Future<Void> retire(String host) {
    long untilMs = clock.nowMs() + LONGEST_EMPTYING_MS;
    return division.change(() -> {
      List<String> retired = layouts.current().retired();
      requireOthers(host);
      return retired.contains(host) ? layouts.current()
          : layouts.current().withRetired(Stream.concat(retired.stream(), Stream.of(host)).toList());
    }).compose(stored -> whenEmpty(host, untilMs));
  }

  private void requireOthers(String host) {
    Placement now = placement();
    List<Site> others = now.sites().stream().filter(site -> !site.isRetired() && !site.host().equals(host)).toList();
    long there = others.stream().filter(site -> site.state() != State.AWAY).count();
    if (there < Placement.quorum(Math.min(now.copies(), others.size()))) {
      throw new BadArguments("without host " + host + ", only " + there + " hosts with a data directory would be "
          + "there, and calls would fail; first start another, or remove those that are away");
    }
  }

  private Future<Void> whenEmpty(String host, long untilMs) {
    boolean mayVote = placement().groups().stream().anyMatch(group -> group.isAt(host) || group.seats().isEmpty());
    boolean hasFiles = nodeOf(host).map(this::shareOf).filter(its -> !its.hasOpened() || !its.copies().isEmpty())
        .isPresent();
    if (!mayVote && !hasFiles) {
      return Future.succeededFuture();
    } else if (clock.nowMs() > untilMs || cores.first().leadership.role() instanceof Role.Stopped) {
      return Future.failedFuture(new Unknown("host " + host + " is being emptied, and may still keep copies; do not "
          + "stop it before 'holdfast cluster status' shows that it has none"));
    }
    return clock.pause(LOOK_WHILE_EMPTYING_MS).compose(passed -> whenEmpty(host, untilMs));
  }
}

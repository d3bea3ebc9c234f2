package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Note;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins the log of a new cluster. Raft needs its first voters before it can decide anything, so the hosts agree on
 * them with single-decree Paxos. Any host may propose, and may die at any step. {@link Founders} says whose consent is
 * a quorum. Runs on the core's thread.
 *
 * <p>If a host simply appointed the first voters, two hosts could start two logs, or a crash could leave a log without
 * a quorum.
 */
final class Founding {
  private static final Logger logger = LoggerFactory.getLogger(Founding.class);
  private static final long RETRY_MS = 250;
  /** Hosts that are started together come within this time, and are not worth a warning. */
  private static final int LOOKS_TO_WARN = 10;

  /**
   * What a host has consented to. It is durable before anybody hears of it.
   *
   * @param promised it accepts no earlier ballot. A ballot is a round and a unique id, and compares as text
   * @param accepted the ballot in which it has accepted the cluster and the voters; empty if there was none
   */
  private record Consent(String promised, String accepted, String cluster, List<String> voters) {
    private static final int DIGITS = 12;

    static Consent of(List<String> lines) {
      return lines.size() < 3 ? new Consent("", "", "", List.of())
          : new Consent(lines.get(0), lines.get(1), lines.get(2), lines.subList(3, lines.size()));
    }

    List<String> lines() {
      return Stream.concat(Stream.of(promised, accepted, cluster), voters.stream()).toList();
    }

    long round() {
      return promised.isEmpty() ? 0 : Long.parseLong(promised.substring(0, DIGITS));
    }

    static String ballot(long round, String id) {
      return "0".repeat(DIGITS - String.valueOf(round).length()) + round + " " + id;
    }
  }

  /** Both give the {@link Consent#lines} of the receiver. */
  @Message.Topic("found.prepare")
  private record Prepare(String ballot, List<String> quorum, List<String> seeds) implements Message<List<String>> {
  }

  @Message.Topic("found.accept")
  private record Accept(List<String> proposal) implements Message<List<String>> {
  }

  private final ReplicatedLog log;
  private final Leadership leadership;
  private final Voters voters;
  private final Peers peers;
  private final NodeLink link;
  private final Scheduler clock;
  private final Supplier<String> ids;
  private final Membership members;
  private final int expected;
  private Consent own; // null until it is needed: the log reads it at its start
  private long round; // the latest that any host has promised, as far as this one knows
  private boolean isBusy;
  private boolean hasMetLog;
  private String warned = "";

  /** @param expected how many hosts begin the log; 0 if this one leaves that to others */
  Founding(PartitionCore first, PartitionCore.Node node, Membership members, int expected) {
    this.members = members;
    this.expected = expected;
    log = node.first();
    leadership = first.leadership;
    voters = first.voters;
    peers = node.peers();
    link = node.link();
    clock = node.clock();
    ids = node.local()::newId;
    link.answer(Prepare.class, (from, said) -> prepare(said.ballot, said.quorum, said.seeds));
    link.answer(Accept.class, (from, said) -> accept(Consent.of(said.proposal)));
  }

  private Consent own() {
    own = own == null ? Consent.of(log.note(Note.FOUNDING)) : own;
    return own;
  }

  /** This host and the others, by their nodes. */
  private Map<String, Peer> hosts() {
    Map<String, Peer> all = new HashMap<>(peers.all());
    all.put(leadership.nodeId(), peers.self());
    return all;
  }

  /** The answer stays true: a host that waits for a vote must not help to begin another log when it is cut off. */
  private boolean hasBegun() {
    hasMetLog = hasMetLog
        || hosts().values().stream().anyMatch(host -> host.hasLog() || host.hasVoted() || host.share().isMember());
    return hasMetLog;
  }

  // ---------------------------------------------------------------- this host proposes

  /** Takes the next step, if one is due. */
  void look() {
    boolean hasBegun = hasBegun();
    if (isBusy || leadership.leader() != null && hasBegun) {
      return;
    } else if (hasBegun) { // the proposer may have died before it has told all founders
      if (!own().voters.isEmpty() && hosts().values().stream().anyMatch(host -> host.cluster().equals(own.cluster))) {
        step(() -> begin(own));
      }
    } else if (expected > 0 && peers.haveMet()) {
      Founders founders = new Founders(leadership.nodeId(), hosts(), members.seeds(), expected);
      founders.whoIsMissing().ifPresent(this::warn);
      if (founders.areThere() && members.hasSearchedAll() && founders.proposer().equals(leadership.nodeId())) {
        step(() -> propose(founders.first()).compose(this::begin));
      }
    }
  }

  private void step(Supplier<Future<?>> step) {
    isBusy = true;
    Future.succeededFuture().compose(now -> step.get()).onComplete(done -> clock.after(RETRY_MS, () -> {
      isBusy = false;
      if (done.failed()) {
        warn("The last attempt has failed: " + done.cause().getMessage());
      }
    }));
  }

  /** Gives what the hosts have agreed on, which may be what another has proposed before. */
  private Future<Consent> propose(List<String> quorum) {
    Consent wish = new Consent("", "", newCluster(), votersOf(quorum));
    String ballot = Consent.ballot(++round, ids.get());
    List<String> seeds = members.seeds().stream().map(Membership.Seed::address).toList();
    return askAll(quorum, ballot, new Prepare(ballot, quorum, seeds)).compose(promises -> {
      Consent value = promises.stream().filter(each -> !each.accepted.isEmpty())
          .max(Comparator.comparing(Consent::accepted)).orElse(wish);
      Consent proposal = new Consent(ballot, ballot, value.cluster, value.voters);
      return askAll(quorum, ballot, new Accept(proposal.lines())).map(proposal);
    });
  }

  private String newCluster() {
    return ids.get().substring(0, 13);
  }

  private List<String> votersOf(List<String> nodes) {
    return nodes.stream().map(hosts()::get).map(Peer::voter).toList();
  }

  /** Fails unless all have this ballot as their promise. Completes on the core's thread. */
  private Future<List<Consent>> askAll(List<String> quorum, String ballot, Message<List<String>> message) {
    List<Future<List<String>>> asked = quorum.stream().map(node -> link.ask(node, message)).toList();
    return Future.all(asked).compose(answered -> clock.ask(() -> {
      List<Consent> all = asked.stream().map(answer -> Consent.of(answer.result())).toList();
      all.forEach(each -> round = Math.max(round, each.round()));
      return all.stream().allMatch(each -> each.promised.equals(ballot)) ? Future.succeededFuture(all)
          : Future.failedFuture(new Unavailable("another host begins the log at the same time; they go on by "
              + "themselves, and if this lasts, check the network between them"));
    }));
  }

  /** Has those of the agreed voters begin the log that are there, and have not done so. */
  private Future<?> begin(Consent agreed) {
    Predicate<Peer> isFounder = host -> agreed.voters.contains(host.voter());
    Map<String, Peer> hosts = hosts();
    if (!hasMetLog && 2 * hosts.values().stream().filter(isFounder).count() <= agreed.voters.size()) {
      warn("The hosts have agreed on the voters " + String.join(", ", agreed.voters) + ", and most of these are away; "
          + "start them. If their data is lost, start all hosts with empty data directories");
    }
    return Future.join(hosts.keySet().stream().sorted()
        .filter(node -> isFounder.test(hosts.get(node)) && !hosts.get(node).hasLog() && !hosts.get(node).hasVoted())
        .map(node -> voters.askToVote(node, agreed.cluster, agreed.voters)).toList());
  }

  private void warn(String why) {
    if (peers.looks() >= LOOKS_TO_WARN && !why.equals(warned)) {
      warned = why;
      logger.warn("the new cluster has not begun yet. {}", why);
    }
  }

  // ---------------------------------------------------------------- this host consents

  /** @param list the proposer's {@code --join} */
  private Future<List<String>> prepare(String ballot, List<String> quorum, List<String> list) {
    Optional<String> refusal = hasBegun() ? Optional.of("It knows of a log that has begun already; start a host that "
        + "has it, or restart this one if there is none any more")
        : new Founders(leadership.nodeId(), hosts(), members.seeds(), quorum.size()).objection(quorum, list);
    if (refusal.isPresent()) {
      return Future.failedFuture(new Unavailable("the host at " + peers.self().address() + " does not consent. "
          + refusal.get()));
    }
    return keep(ballot.compareTo(own().promised) > 0 ? new Consent(ballot, own.accepted, own.cluster, own.voters)
        : own);
  }

  private Future<List<String>> accept(Consent proposal) {
    return keep(proposal.promised.compareTo(own().promised) >= 0 ? proposal : own);
  }

  private Future<List<String>> keep(Consent next) {
    own = next;
    return log.note(Note.FOUNDING, next.lines()).map(next.lines());
  }
}

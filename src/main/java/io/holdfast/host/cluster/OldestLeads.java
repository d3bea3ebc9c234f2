package io.holdfast.host.cluster;

import io.holdfast.host.HostOptions;
import io.holdfast.host.cluster.Peer.HostPhase;
import io.holdfast.journal.Replica;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The elections of a cluster without a log: of hosts of {@code serve --cluster FILE}, and of those that programs start
 * on a clustered Vert.x of their own. An object lives in the memory of the host that has made it.
 *
 * <p>The oldest host decides about names and keeps the sessions. It has nothing that the others could not tell its
 * successor, so it needs no quorum. Halves that cannot see each other both go on.
 *
 * <p>Each half ends the sessions of the other. When they meet again, the leader of the larger half stays, or else the
 * one that was not paused. So the clients that have noticed the least keep their sessions. Runs on the core's thread.
 */
final class OldestLeads {
  private static final Logger log = LoggerFactory.getLogger(OldestLeads.class);

  private final String nodeId;
  private final HostOptions options;
  private final Membership members;
  private final Peers peers;
  private Term term; // null unless this host leads
  private Future<?> search; // for voters, before this node leads; null if none has begun since its latest term
  private boolean hasResigned;
  private boolean hasFollowedHost; // one without a log
  private boolean mayMissClaim; // it only called at first, so its leader's last greeting may be older than the term

  OldestLeads(String nodeId, HostOptions options, Membership members, Peers peers) {
    this.nodeId = nodeId;
    this.options = options;
    this.members = members;
    this.peers = peers;
    mayMissClaim = options.isCallsOnly();
  }

  /** Whether this host takes part. A program's host does, unless it finds others to follow. On any thread. */
  boolean applies() {
    return (!options.isCallsOnly() || members.letsCallersLead()) && (members.isWithoutLog(nodeId)
        || options.getExpectedVoters() == 0 && members.areAllPlain() && !peers.haveMetVoter());
  }

  Optional<Term> ownTerm() {
    return Optional.ofNullable(term);
  }

  /** Tells the replica what a log would. */
  void look(Replica replica) {
    hasFollowedHost |= peers.claimants().stream().anyMatch(peers.those(Peer::objects)::contains);
    members.seekVoters(seeksVoters());
    boolean shouldLead = !hasResigned && applies() && isOldest();
    if (shouldLead && term == null && peers.haveMet() && !mayVotersCome()) {
      search = null;
      term = new Term(0, List.of());
      replica.own();
    } else if (!shouldLead && term != null) { // two halves have met, or a host with a log has come
      if (!options.isCallsOnly() && !hasResigned) {
        log.warn("another host leads this cluster from now on; the actors that lived in the memory of this one are "
            + "lost");
      } else if (peers.isGuest()) {
        log.warn("this node has led a cluster in memory, because it started before the voters, and follows them from "
            + "now on. The objects that it has made so far are not durable, and may be lost; start the voters first");
      }
      term.end();
      term = null;
      replica.disown();
      replica.begin();
    }
  }

  /**
   * A node that only calls follows the voters of its Vert.x cluster. A host that a program has started may run actors
   * in its memory, so it leads a cluster of its own beside them, and the nodes that find it leading stay with it,
   * also while its successor is chosen.
   */
  private boolean seeksVoters() {
    return peers.haveMetVoter()
        || options.isCallsOnly() && !hasFollowedHost && peers.haveAskedAround() && peers.claimants().isEmpty();
  }

  /** A caller that led beside voters that are starting would keep objects in its memory that they should store. */
  private boolean mayVotersCome() {
    if (!seeksVoters() || members.nodes().size() == 1) {
      return false;
    } else if (search == null || search.succeeded()) {
      search = members.findVoters();
    }
    return !search.failed();
  }

  /** This host stops, and never leads again. */
  void resign(Replica replica) {
    hasResigned = true;
    look(replica);
  }

  /** The other hosts that could lead, the oldest first. */
  List<String> candidates() {
    List<String> hosts = peers.those(said -> said.objects() && said.phase() != HostPhase.LEAVING);
    return members.nodes().stream().filter(hosts::contains)
        .filter(node -> members.isWithoutLog(node) || !members.isWithoutLog(nodeId)).toList();
  }

  private boolean isOldest() {
    List<String> claimants = peers.claimants();
    List<String> hosts = peers.those(said -> said.objects() && said.phase() != HostPhase.LEAVING);
    List<String> older = members.nodes().stream().takeWhile(node -> !node.equals(nodeId))
        .filter((options.isCallsOnly() ? peers.others() : hosts)::contains).toList();
    if (members.isWithoutLog(nodeId)) {
      return mayLead(claimants.stream().filter(members::isWithoutLog).toList(),
          older.stream().filter(members::isWithoutLog).toList());
    }
    if (!options.isCallsOnly()) {
      mayMissClaim &= term == null && claimants.isEmpty() && !peers.self().owner().isEmpty();
    }
    if (options.isCallsOnly() ? !hosts.isEmpty() : mayMissClaim) { // a caller makes way, because hosts have the classes
      return false;
    }
    return mayLead(claimants, older);
  }

  /** An old member may start its host late. The leader stays then, because it has the actors. */
  private boolean mayLead(List<String> claimants, List<String> older) {
    return term == null ? claimants.isEmpty() && older.isEmpty()
        : claimants.stream().noneMatch(rival -> prevails(rival, older.contains(rival)));
  }

  /** A leader knows all its own followers, and perhaps not yet all of the other's. So the two never both give way. */
  private boolean prevails(String rival, boolean isOlder) {
    HostPhase its = peers.all().get(rival).phase();
    int lead = followersOf(rival) - followersOf(nodeId);
    if (!peers.those(said -> said.phase() == HostPhase.UNKNOWN).isEmpty()) { // version 0.7 knows only this rule
      return isOlder;
    }
    return lead != 0 ? lead > 0 : its != peers.phase() ? peers.phase() == HostPhase.RESUMED : isOlder;
  }

  private int followersOf(String leader) {
    return (int) peers.those(said -> said.owner().equals(leader)).stream().filter(node -> !node.equals(leader)).count();
  }
}

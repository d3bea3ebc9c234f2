package io.holdfast.host.cluster;

import io.holdfast.host.HostOptions;
import io.holdfast.host.cluster.Peer.HostPhase;
import io.holdfast.journal.Replica;
import io.holdfast.journal.write.ReplicatedLog.Term;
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

  /** Whether this host takes part. One that only calls never does, nor one that has found voters. On any thread. */
  boolean applies() {
    return !options.isCallsOnly() && hasNoLog();
  }

  /** Whether the cluster has no voters, as far as this node knows. On any thread. */
  boolean hasNoLog() {
    return members.isWithoutLog(nodeId)
        || options.getExpectedVoters() == 0 && members.areAllPlain() && !peers.haveMetVoter();
  }

  Optional<Term> ownTerm() {
    return Optional.ofNullable(term);
  }

  /** Tells the replica what a log would. */
  void look(Replica replica) {
    hasFollowedHost |= peers.claimants().stream().anyMatch(peers.those(Peer::objects)::contains);
    members.seekVoters(seeksVoters());
    boolean shouldLead = !hasResigned && applies() && isOldest();
    if (shouldLead && term == null && peers.haveMet()) {
      term = new Term(0, List.of());
      replica.own();
    } else if (!shouldLead && term != null) { // two halves have met, or a host with a log has come
      if (!hasResigned) {
        log.warn("another host leads this cluster from now on; the actors that lived in the memory of this one are "
            + "lost");
      }
      term.end();
      term = null;
      replica.disown();
      replica.begin();
    }
  }

  /**
   * A node that only calls follows the voters of its Vert.x cluster. A host that has chosen memory leads a cluster of
   * its own beside them, and the nodes that find it leading stay with it, also while its successor is chosen.
   */
  private boolean seeksVoters() {
    return peers.haveMetVoter()
        || options.isCallsOnly() && !hasFollowedHost && peers.haveAskedAround() && peers.claimants().isEmpty();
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
        .filter(hosts::contains).toList();
    if (members.isWithoutLog(nodeId)) {
      return mayLead(claimants.stream().filter(members::isWithoutLog).toList(),
          older.stream().filter(members::isWithoutLog).toList());
    }
    mayMissClaim &= term == null && claimants.isEmpty() && !peers.self().owner().isEmpty();
    return !mayMissClaim && mayLead(claimants, older);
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
    return lead != 0 ? lead > 0 : its != peers.phase() ? peers.phase() == HostPhase.RESUMED : isOlder;
  }

  private int followersOf(String leader) {
    return (int) peers.those(said -> said.owner().equals(leader)).stream().filter(node -> !node.equals(leader)).count();
  }
}

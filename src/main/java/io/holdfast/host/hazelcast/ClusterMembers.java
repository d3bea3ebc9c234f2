package io.holdfast.host.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.cluster.Membership;
import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of the cluster, as Hazelcast sees them. Each shows its {@link NodeTraits}. Members with others are
 * ignored, and say themselves what is wrong. Thread-safe.
 */
@ApiStatus.Internal
public final class ClusterMembers implements Membership {
  static final String NODE_ID = "__vertx.nodeId";
  private static final Logger log = LoggerFactory.getLogger(ClusterMembers.class);

  private final Vertx vertx;
  private final HazelcastInstance hazelcast;
  private final String address;
  private volatile List<String> nodes = List.of();
  private volatile Optional<String> refusal = Optional.empty();
  private volatile UUID listening;

  public ClusterMembers(Vertx vertx, HazelcastInstance hazelcast) {
    this.vertx = vertx;
    this.hazelcast = hazelcast;
    address = address(hazelcast.getCluster().getLocalMember());
    refresh();
  }

  /** Has a new member show its traits, and the id of its node. */
  public static void describe(Config config, ClusterOptions options, String nodeId) {
    NodeTraits.of(options).attributes().forEach(config.getMemberAttributeConfig()::setAttribute);
    config.getMemberAttributeConfig().setAttribute(NODE_ID, nodeId);
    config.setProperty("hazelcast.shutdownhook.enabled", "false"); // Vert.x stops it, after the host
  }

  @Override
  public Future<Void> listen(Runnable changed) {
    MembershipAdapter listener = new MembershipAdapter() {
      @Override
      public void memberAdded(MembershipEvent event) {
        difference(event.getMember())
            .ifPresent(other -> log.warn(NodeTraits.warning(event.getMember().getAddress(), other)));
        refresh();
        changed.run();
      }

      @Override
      public void memberRemoved(MembershipEvent event) {
        refresh();
        changed.run();
      }
    };
    return OwnThreads.HAZELCAST.run(vertx, () -> {
      listening = hazelcast.getCluster().addMembershipListener(listener);
      refresh(); // some may have come before it listened
      return null;
    });
  }

  @Override
  public Future<Void> close() {
    return OwnThreads.HAZELCAST.run(vertx,
        () -> listening != null && hazelcast.getCluster().removeMembershipListener(listening)).mapEmpty();
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }

  private synchronized void refresh() {
    nodes = hazelcast.getCluster().getMembers().stream().filter(member -> difference(member).isEmpty())
        .map(member -> member.getAttribute(NODE_ID)).filter(Objects::nonNull).toList();
    refusal = refusalByOlder();
  }

  @Override
  public String ownAddress() {
    return address;
  }

  private static String address(Member member) {
    return member.getAddress().getHost() + ":" + member.getAddress().getPort();
  }

  @Override
  public boolean isWithoutLog(String node) {
    return hazelcast.getCluster().getMembers().stream()
        .anyMatch(member -> node.equals(member.getAttribute(NODE_ID)) && traits(member).isWithoutLog());
  }

  @Override
  public boolean areAllPlain() {
    return hazelcast.getCluster().getMembers().stream().allMatch(member -> traits(member).isPlain());
  }

  @Override
  public Optional<String> refusal() {
    return refusal;
  }

  /**
   * Why this host does not belong to the older members; empty if it does. One that does not fit the oldest is refused
   * itself, and does not count. The oldest alone cannot tell, because it may accept two keys.
   */
  private Optional<String> refusalByOlder() {
    List<Member> older = hazelcast.getCluster().getMembers().stream().takeWhile(each -> !each.localMember()).toList();
    return older.stream().filter(member -> traits(older.get(0)).difference(traits(member)).isEmpty())
        .flatMap(member -> difference(member).map(other -> NodeTraits.refusal(address(member), other)).stream())
        .findFirst();
  }

  /** What the member has that is not the same here. */
  private Optional<String> difference(Member member) {
    return traits(hazelcast.getCluster().getLocalMember()).difference(traits(member));
  }

  private static NodeTraits traits(Member member) {
    return new NodeTraits(member.getAttributes());
  }
}

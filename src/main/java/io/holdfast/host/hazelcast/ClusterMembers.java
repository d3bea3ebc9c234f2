package io.holdfast.host.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.cluster.Membership;
import io.holdfast.journal.format.Protocol;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of the cluster, as Hazelcast sees them. Each member shows fingerprints of what must be the same
 * everywhere, such as the secret. Members with other fingerprints are ignored, and say themselves what is wrong.
 * While a key is changed, a member also shows which others it accepts. Thread-safe.
 */
@ApiStatus.Internal
public final class ClusterMembers implements Membership {
  /** The check by which members show that their cluster has no log. */
  public static final String KIND = "kind of cluster";
  static final String NODE_ID = "__vertx.nodeId";
  private static final Logger log = LoggerFactory.getLogger(ClusterMembers.class);
  private static final String CHECK = "holdfast.check.";
  private static final String ACCEPTS = "holdfast.accepts.";
  private static final String NAME = "cluster name";
  private static final String SECRET = "cluster secret";
  private static final String VERSION = "version of Holdfast";
  private static final String PROTOCOL = "holdfast.protocol";
  private static final String LEAST_PROTOCOL = "holdfast.protocol.least";

  private final Vertx vertx;
  private final HazelcastInstance hazelcast;
  private volatile List<String> nodes = List.of();
  private volatile Optional<String> refusal = Optional.empty();
  private volatile UUID listening;

  public ClusterMembers(Vertx vertx, HazelcastInstance hazelcast) {
    this.vertx = vertx;
    this.hazelcast = hazelcast;
    refresh();
  }

  /** Has a new member show its fingerprints, and which versions it understands. */
  public static void describe(Config config, ClusterOptions options) {
    Map<String, List<String>> checks = new TreeMap<>(options.getAcceptedChecks());
    checks.put(NAME, List.of(options.getName()));
    checks.put(SECRET, options.getIdentity().accepted().stream().map(each -> each.fingerprint(SECRET)).toList());
    checks.forEach((what, accepted) -> {
      config.getMemberAttributeConfig().setAttribute(CHECK + what.replace(' ', '-'), accepted.get(0));
      if (accepted.size() > 1) {
        config.getMemberAttributeConfig().setAttribute(ACCEPTS + what.replace(' ', '-'), String.join(" ", accepted));
      }
    });
    config.getMemberAttributeConfig().setAttribute(PROTOCOL, String.valueOf(Protocol.OWN.latest()))
        .setAttribute(LEAST_PROTOCOL, String.valueOf(Protocol.OWN.least()));
  }

  @Override
  public Future<Void> listen(Runnable changed) {
    MembershipAdapter listener = new MembershipAdapter() {
      @Override
      public void memberAdded(MembershipEvent event) {
        difference(event.getMember()).ifPresent(other -> log.warn("refused the host at {}: it has another {}",
            event.getMember().getAddress(), other));
        refresh();
        changed.run();
      }

      @Override
      public void memberRemoved(MembershipEvent event) {
        refresh();
        changed.run();
      }
    };
    return vertx.executeBlocking(() -> {
      listening = hazelcast.getCluster().addMembershipListener(listener);
      refresh(); // some may have come before it listened
      return null;
    });
  }

  @Override
  public Future<Void> close() {
    return vertx.executeBlocking(() -> listening != null && hazelcast.getCluster().removeMembershipListener(listening))
        .mapEmpty();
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
  public String address(String node) {
    return hazelcast.getCluster().getMembers().stream().filter(member -> node.equals(member.getAttribute(NODE_ID)))
        .map(member -> member.getAddress().getHost() + ":" + member.getAddress().getPort()).findFirst().orElse("");
  }

  @Override
  public boolean isWithoutLog(String node) {
    return hazelcast.getCluster().getMembers().stream()
        .anyMatch(member -> node.equals(member.getAttribute(NODE_ID)) && checks(member).containsKey(KIND));
  }

  @Override
  public boolean areAllPlain() {
    return hazelcast.getCluster().getMembers().stream().allMatch(member -> checks(member).isEmpty());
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
    return older.stream().filter(member -> member == older.get(0)
            || otherCheck(older.get(0), member).isEmpty() && protocol(older.get(0)).fits(protocol(member)))
        .flatMap(member -> difference(member).map(other -> refusal(member, other)).stream()).findFirst();
  }

  private static String refusal(Member member, String other) {
    return "the host at " + member.getAddress().getHost() + ":" + member.getAddress().getPort() + " has another "
        + other + "; start this one with the same, or "
        + (other.equals(VERSION) ? "stop all hosts before you start them with another" : "let it join other hosts");
  }

  /** What the member has that is not the same here. */
  private Optional<String> difference(Member member) {
    Optional<String> check = otherCheck(hazelcast.getCluster().getLocalMember(), member);
    boolean isPlain = checks(member).isEmpty(); // its program has made its Vert.x itself, so it shows nothing
    return check.isPresent() || isPlain || Protocol.OWN.fits(protocol(member)) ? check : Optional.of(VERSION);
  }

  /** What one of the two does not accept of the other. With another secret all is different, so that comes first. */
  private static Optional<String> otherCheck(Member one, Member another) {
    Map<String, String> ones = checks(one);
    Map<String, String> others = checks(another);
    return Stream.concat(Stream.of(SECRET), ones.keySet().stream())
        .filter(what -> ones.containsKey(what) && others.containsKey(what) && !others.get(what).equals(ones.get(what))
            && !(accepts(one, what, others.get(what)) && accepts(another, what, ones.get(what))))
        .findFirst();
  }

  private static boolean accepts(Member member, String what, String fingerprint) {
    String accepted = member.getAttribute(ACCEPTS + what.replace(' ', '-'));
    return accepted != null && List.of(accepted.split(" ")).contains(fingerprint);
  }

  /** The first hosts did not say it. */
  private static Protocol protocol(Member member) {
    return new Protocol(number(member, PROTOCOL), number(member, LEAST_PROTOCOL));
  }

  private static int number(Member member, String attribute) {
    String said = member.getAttribute(attribute);
    return said == null ? 1 : Integer.parseInt(said);
  }

  private static Map<String, String> checks(Member member) {
    Map<String, String> checks = new LinkedHashMap<>();
    new TreeMap<>(member.getAttributes()).forEach((attribute, content) -> {
      if (attribute.startsWith(CHECK)) {
        checks.put(attribute.substring(CHECK.length()).replace('-', ' '), content);
      }
    });
    return checks;
  }
}

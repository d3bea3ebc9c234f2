package io.holdfast.host.cluster;

import io.holdfast.host.objects.RecipeOffer;
import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.format.Protocol;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a node says about itself.
 *
 * @param objects whether it has objects
 * @param voter its name in the log's group; empty if it cannot vote
 * @param cluster the id of the cluster whose log it has; empty if it has none
 * @param hasVoted whether the log that it has says that it votes, or did once
 * @param expected how many voters it expects; 0 if it leaves that to others
 * @param address where it is in the cluster
 * @param version the version of Holdfast
 * @param protocol the latest {@link Protocol} that it reads
 * @param written that in which its log is written; 0 if it has none
 * @param owner the node that it takes for the owner of the objects; empty if it knows none
 * @param problem why it cannot keep a copy of the objects now; empty if it can, or has none
 * @param takesWork whether it has caught up after its start, and is not about to stop
 * @param standsIn whether it may take the place of a host that is away: it is starting, and is no known spare
 * @param share its part in the other partitions; all else is about partition 0
 * @param checksUsers whether its listeners have a file of users; empty if it does not say
 * @param offers the standing objects that it could run, by name
 * @param phase what matters to a cluster without a log
 * @param failing the types of the standing objects that it does not offer now, because their factories have failed
 */
@ApiStatus.Internal
public record Peer(boolean objects, String voter, String host, int port, String cluster, boolean hasVoted,
    int expected, String address, String version, int protocol, int written, String owner, String problem,
    boolean takesWork, boolean standsIn, HostClasses classes, Share share,
    Optional<Boolean> checksUsers, Map<String, RecipeOffer> offers, HostPhase phase, StopStage stop,
    List<String> failing) {
  /** Where a node is in its life. */
  public enum HostPhase {
    SERVING,
    /** It was paused a moment ago, so the others may have gone on without it. */
    RESUMED,
    /** It is handing its objects over, and never leads again. */
    LEAVING;

    static HostPhase of(Value said) {
      return Stream.of(values()).filter(each -> Value.of(each.name()).equals(said)).findAny().orElse(SERVING);
    }
  }

  /** The version of Holdfast that runs here. */
  public static String ownVersion() {
    String version = Peer.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  static Peer of(DictValue said) {
    return new Peer(said.get("objects").equals(Value.of(true)), text(said.get("voter")), text(said.get("host")),
        (int) ((IntValue) said.get("port")).value(), text(said.get("cluster")),
        said.get("has_voted").equals(Value.of(true)), (int) ((IntValue) said.get("expected")).value(),
        text(said.get("address")), text(said.get("version")), (int) ((IntValue) said.get("protocol")).value(),
        (int) ((IntValue) said.get("written")).value(), text(said.get("owner")), text(said.get("problem")),
        said.get("takes_work").truth(), said.get("stands_in").truth(), HostClasses.of(said.get("classes")),
        Share.of(said.get("share")),
        Optional.of(said.get("checks_users")).filter(known -> !known.equals(Value.none())).map(Value::truth),
        offersIn(said.get("offers")), HostPhase.of(said.get("phase")), StopStage.of(said.get("stop")),
        List.of(JavaValues.toJava(said.get("failing"), String[].class)));
  }

  /** Why the node that has said this cannot work beside this one; empty if it can. Read nothing else before this. */
  static Optional<String> tooOld(DictValue said) {
    return ((IntValue) said.get("protocol")).value() >= Protocol.OWN.least() ? Optional.empty()
        : Optional.of("the node at " + text(said.get("address")) + " has version " + text(said.get("version")) + ", "
            + "and " + NodeTraits.VERSION_RULE);
  }

  private static Map<String, RecipeOffer> offersIn(Value said) {
    Map<String, RecipeOffer> offers = new HashMap<>();
    if (said instanceof DictValue all) {
      all.entries().forEach((name, offer) -> offers.put(text(name), JavaValues.toJava(offer, RecipeOffer.class)));
    }
    return offers;
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  boolean canVote() {
    return !voter.isEmpty();
  }

  boolean hasLog() {
    return !cluster.isEmpty();
  }

  /** The same without all that only a node with the cluster's secret may say. */
  Peer asGuest() {
    return new Peer(objects, "", "", 0, "", false, 0, address, version, protocol, 0, owner, "", false, false,
        HostClasses.UNKNOWN, new Share(share.layout(), false, true, false, false, share.follows(), List.of()),
        Optional.empty(), Map.of(), phase, StopStage.NONE, List.of());
  }

  /** Whether it votes, or may be given a partition. */
  boolean mayLead() {
    return hasLog() || canVote() && share.isMember();
  }

  /** Whether it takes the node that it has said this to, which has that id, for the leader of the partition. */
  boolean follows(String node, int partition) {
    return partition == 0 ? owner.equals(node) : share.follows().contains(partition);
  }

  DictValue toValue() {
    return DictValue.of("objects", objects, "voter", voter, "host", host, "port", port, "cluster", cluster,
        "has_voted", hasVoted, "expected", expected, "address", address, "version", version, "protocol", protocol,
        "written", written, "owner", owner, "problem", problem, "takes_work", takesWork,
        "consents", canVote(), // a host of the OldestRelease makes no link without it
        "stands_in", standsIn, "classes", classes.toValue(), "share", share.toValue(),
        "checks_users", checksUsers.map(Value::from).orElse(Value.none()), "offers", JavaValues.toValue(offers),
        "phase", phase.name(), "stop", stop.name(), "failing", Value.from(failing));
  }
}

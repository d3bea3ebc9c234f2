package io.holdfast.host.cluster;

import io.holdfast.host.ClusterOptions;
import io.holdfast.journal.format.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What nodes compare before they work together: fingerprints of what must be the same everywhere, such as the secret,
 * and the protocols that they understand. While a key is changed, a node also shows which others it accepts.
 *
 * @param attributes as a node shows them on its links, and as a member of Hazelcast
 */
@ApiStatus.Internal
public record NodeTraits(Map<String, String> attributes) {
  /** The check by which nodes show that their cluster has no log. */
  public static final String KIND = "kind of cluster";
  public static final String SECRET = "cluster secret";
  static final String VERSION_RULE = "this version needs " + Protocol.LEAST_RELEASE + " or later on all nodes; stop "
      + "all of them, and start them again with one version";
  private static final String NAME = "cluster name";
  private static final String VERSION = "version of Holdfast";
  private static final String CHECK = "holdfast.check.";
  private static final String ACCEPTS = "holdfast.accepts.";
  private static final String PROTOCOL = "holdfast.protocol";
  private static final String LEAST_PROTOCOL = "holdfast.protocol.least";
  private static final String LINKS = "holdfast.links"; // only hosts of the OldestRelease read it
  private static final String LINKS_ONLY = "holdfast.links.only";

  /** Those of this node. */
  public static NodeTraits of(ClusterOptions options) {
    Map<String, List<String>> checks = new TreeMap<>(options.getAcceptedChecks());
    checks.put(NAME, List.of(options.getName()));
    checks.put(SECRET, options.getIdentity().accepted().stream().map(each -> each.fingerprint(SECRET)).toList());
    Map<String, String> attributes = new TreeMap<>(Map.of(PROTOCOL, String.valueOf(Protocol.OWN.latest()),
        LEAST_PROTOCOL, String.valueOf(Protocol.OWN.least()), LINKS, "1"));
    checks.forEach((what, accepted) -> {
      attributes.put(key(CHECK, what), accepted.get(0));
      if (accepted.size() > 1) {
        attributes.put(key(ACCEPTS, what), String.join(" ", accepted));
      }
    });
    return new NodeTraits(attributes);
  }

  /** These traits for a node that does not join the Hazelcast cluster of the other hosts. */
  public NodeTraits withLinksOnly() {
    Map<String, String> all = new TreeMap<>(attributes);
    all.put(LINKS_ONLY, "1");
    return new NodeTraits(all);
  }

  public boolean hasLinksOnly() {
    return attributes.containsKey(LINKS_ONLY);
  }

  private static String key(String prefix, String what) {
    return prefix + what.replace(' ', '-');
  }

  /** Whether its program has made its Vert.x itself, so that it shows nothing. */
  public boolean isPlain() {
    return checks().findAny().isEmpty();
  }

  public boolean isWithoutLog() {
    return attributes.containsKey(key(CHECK, KIND));
  }

  /** What one of the two does not accept of the other. With another secret all is different, so that comes first. */
  public Optional<String> difference(NodeTraits other) {
    return Stream.concat(Stream.of(SECRET), checks()).filter(what -> differs(other, what)).findFirst()
        .or(() -> isPlain() || other.isPlain() || protocol().fits(other.protocol()) ? Optional.empty()
            : Optional.of(VERSION));
  }

  /** What a node says that does not belong to the one at that address. @param difference as in "it has another …" */
  public static String refusal(String address, String difference) {
    return "the host at " + address + " has another " + difference
        + (difference.equals(VERSION) ? ", and " + VERSION_RULE
            : "; start this one with the same, or let it join other hosts");
  }

  /** What a node logs about one that does not belong to it. */
  public static String warning(Object address, String difference) {
    return "refused the host at " + address + ": it has another " + difference
        + (difference.equals(VERSION) ? ", and " + VERSION_RULE : "");
  }

  private Stream<String> checks() {
    return attributes.keySet().stream().filter(key -> key.startsWith(CHECK)).sorted()
        .map(key -> key.substring(CHECK.length()).replace('-', ' '));
  }

  private boolean differs(NodeTraits other, String what) {
    String own = attributes.get(key(CHECK, what));
    String its = other.attributes.get(key(CHECK, what));
    return own != null && its != null && !own.equals(its) && !(accepts(what, its) && other.accepts(what, own));
  }

  private boolean accepts(String what, String fingerprint) {
    return List.of(attributes.getOrDefault(key(ACCEPTS, what), "").split(" ")).contains(fingerprint);
  }

  /** A node that does not say it fits no other. */
  private Protocol protocol() {
    return new Protocol(Integer.parseInt(attributes.getOrDefault(PROTOCOL, "1")),
        Integer.parseInt(attributes.getOrDefault(LEAST_PROTOCOL, "1")));
  }
}

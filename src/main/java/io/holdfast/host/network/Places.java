package io.holdfast.host.network;

import io.holdfast.host.ClusterOptions;
import io.holdfast.host.cluster.Membership.Seed;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.journal.single.LoneLog;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where other voters may take links: beside the addresses of {@code --join}, and wherever this node has heard of one.
 * Runs on the core's thread.
 */
final class Places {
  static final int MOST_HEARD = 1_000;
  private static final long FORGET_AFTER_MS = 3_600_000;
  /** A voter repeats its address on the event bus three times within this time. */
  private static final long ANNOUNCED_MS = 30_000;
  private static final Pattern ADDRESS = Pattern.compile("\\[?(.+?)]?:(\\d{1,5})");

  /** An address to dial, and what has come of that. */
  static final class Place {
    final String host;
    final int port;
    /** The address of {@code --join} beside which it is; null if there is none. */
    Listed listed;
    /** False once a voter is known to have listened here. */
    boolean isGuess;
    /** The voter that is known to have listened here. */
    String voter = "";
    int attempts;
    boolean isDialed;
    boolean wasTried;
    long nextMs = Long.MIN_VALUE;
    /** In what the host here differs from this one; null if that is not known. */
    String difference;
    long startedMs;
    private long heardMs;
    private long announcedUntilMs = Long.MIN_VALUE;

    private Place(String host, int port) {
      this.host = host;
      this.port = port;
    }

    String address() {
      return host + ":" + port;
    }

    /** As {@link Places#hear} takes it. */
    String line() {
      return address() + " " + voter;
    }

    /** Whether a voter on this event bus has lately said that it listens here. */
    boolean isAnnounced(long nowMs) {
      return nowMs < announcedUntilMs;
    }

    boolean isListed() {
      return listed != null;
    }
  }

  /** An address of {@code --join}. */
  static final class Listed {
    final String address;
    final int port;
    /** The same with each IP address of its name. */
    List<String> numeric = List.of();
    private final String host;

    private Listed(String address, String host, int port) {
      this.address = address;
      this.host = host;
      this.port = port;
    }

    /** Its host, or all of them if its name stands for several, as that of a headless service does. */
    List<Seed> among(List<Greeting> nodes) {
      String named = find(nodes, node -> node.address().equals(address));
      return !named.isEmpty() || numeric.size() < 2
          ? List.of(new Seed(address, named.isEmpty() ? find(nodes, node -> numeric.contains(node.numeric())) : named))
          : numeric.stream().map(one -> new Seed(one, find(nodes, node -> node.numeric().equals(one)))).toList();
    }

    private static String find(List<Greeting> nodes, Predicate<Greeting> which) {
      return nodes.stream().filter(which).map(Greeting::node).findFirst().orElse("");
    }
  }

  final List<Listed> listed = new ArrayList<>();
  private final Map<String, Place> places = new LinkedHashMap<>();
  private final boolean hasAgreedSecret;

  /** A host whose log has a port of its own choice guesses that the others have the same. */
  Places(ClusterOptions options) {
    hasAgreedSecret = options.hasAgreedSecret();
    for (String seed : options.getSeeds()) {
      parse(seed).ifPresent(at -> { // Hazelcast has other forms, too
        Listed one = new Listed(seed, at.host, at.port);
        listed.add(one);
        for (int port : List.of(ClusterPorts.LOG.beside(at.port), options.getLogPort().orElse(0))) {
          parse(at.host + ":" + port).ifPresent(guess -> {
            guess.listed = one;
            guess.isGuess = true;
            places.putIfAbsent(guess.address(), guess);
          });
        }
      });
    }
  }

  private static Optional<Place> parse(String address) {
    Matcher parts = ADDRESS.matcher(address);
    return Optional.of(parts).filter(Matcher::matches).map(at -> new Place(at.group(1), Integer.parseInt(at.group(2))))
        .filter(place -> place.port > 0 && place.port <= 65_535);
  }

  Collection<Place> all() {
    return places.values();
  }

  /** A voter listens there, or did so. @param line host:port, a space, and the name of the voter */
  void hear(String line, long nowMs) {
    int space = line.indexOf(' ');
    placeIn(line).ifPresent(heard -> {
      Place place = places.computeIfAbsent(heard.address(), first -> heard);
      place.isGuess = false;
      place.voter = line.substring(space + 1);
      place.heardMs = nowMs;
    });
    if (places.size() > MOST_HEARD) {
      places.values().stream().filter(place -> !place.isListed()).min(Comparator.comparingLong(place -> place.heardMs))
          .ifPresent(this::forget);
    }
  }

  /** As {@link #hear}, from the voter itself on the event bus. */
  void hearAnnounced(String line, long nowMs) {
    hear(line, nowMs);
    placeIn(line).map(heard -> places.get(heard.address()))
        .ifPresent(place -> place.announcedUntilMs = nowMs + ANNOUNCED_MS);
  }

  /**
   * Each cluster that has grown from a single host has a voter of this name. Hosts with a given secret leave it alone:
   * it may have the same secret, and they would then refuse to start beside it.
   */
  boolean mayBeOfAnotherCluster(Place place, long nowMs) {
    return hasAgreedSecret && place.voter.equals(LoneLog.FOUNDER) && place.isAnnounced(nowMs);
  }

  private static Optional<Place> placeIn(String line) {
    return parse(line.substring(0, Math.max(0, line.indexOf(' '))));
  }

  void forget(Place place) {
    places.remove(place.address());
  }

  void forgetOld(long nowMs) {
    places.values().removeIf(place -> !place.isListed() && nowMs - place.heardMs > FORGET_AFTER_MS);
  }

  List<String> heard() {
    return places.values().stream().filter(place -> !place.isGuess).map(Place::line).sorted().toList();
  }

  /** The name has these IP addresses now. */
  void resolved(String host, List<InetAddress> addresses) {
    listed.stream().filter(one -> one.host.equals(host)).forEach(one ->
        one.numeric = addresses.stream().map(address -> address.getHostAddress() + ":" + one.port).sorted().toList());
  }
}

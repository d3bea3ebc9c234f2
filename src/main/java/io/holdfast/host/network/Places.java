package io.holdfast.host.network;

import io.holdfast.host.ClusterOptions;
import io.holdfast.host.hazelcast.ClusterPorts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where other voters may take links: beside the addresses of {@code --join}, and wherever this node has heard of one.
 * Runs on the core's thread.
 */
final class Places {
  static final int MOST_HEARD = 1_000;
  private static final long FORGET_AFTER_MS = 3_600_000;
  private static final Pattern ADDRESS = Pattern.compile("\\[?(.+?)]?:(\\d{1,5})");

  /** An address to dial, and what has come of that. */
  static final class Place {
    final String host;
    final int port;
    /** The address of {@code --join} beside which it is; null if there is none. */
    Listed listed;
    /** False once a voter is known to have listened here. */
    boolean isGuess;
    /** The node that has answered here last. */
    String node = "";
    boolean isDialed;
    boolean wasTried;
    long nextMs = Long.MIN_VALUE;
    /** In what the host here differs from this one; null if that is not known. */
    String difference;
    long startedMs;
    private long heardMs;

    private Place(String host, int port) {
      this.host = host;
      this.port = port;
    }

    String address() {
      return host + ":" + port;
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
    Set<String> numeric = Set.of();
    private final String host;

    private Listed(String address, String host, int port) {
      this.address = address;
      this.host = host;
      this.port = port;
    }

    boolean is(Greeting node) {
      return node.address().equals(address) || numeric.contains(node.numeric());
    }
  }

  final List<Listed> listed = new ArrayList<>();
  private final Map<String, Place> places = new LinkedHashMap<>();

  /** A host whose log has a port of its own choice guesses that the others have the same. */
  Places(ClusterOptions options) {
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

  /** A voter listens there, or did so. */
  void hear(String address, long nowMs) {
    parse(address).ifPresent(heard -> {
      Place place = places.computeIfAbsent(heard.address(), first -> heard);
      place.isGuess = false;
      place.heardMs = nowMs;
    });
    if (places.size() > MOST_HEARD) {
      places.values().stream().filter(place -> !place.isListed()).min(Comparator.comparingLong(place -> place.heardMs))
          .ifPresent(oldest -> places.remove(oldest.address()));
    }
  }

  void forgetOld(long nowMs) {
    places.values().removeIf(place -> !place.isListed() && nowMs - place.heardMs > FORGET_AFTER_MS);
  }

  List<String> heard() {
    return places.values().stream().filter(place -> !place.isGuess).map(Place::address).sorted().toList();
  }

  /** The name has these IP addresses now. */
  void resolved(String host, List<String> addresses) {
    listed.stream().filter(one -> one.host.equals(host)).forEach(one ->
        one.numeric = Set.copyOf(addresses.stream().map(address -> address + ":" + one.port).toList()));
  }
}

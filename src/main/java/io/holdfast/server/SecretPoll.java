package io.holdfast.server;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a host has learnt from asking all others once, and what follows from that.
 *
 * <p>A host takes a secret that is in use. A new one is drawn only when all expected voters are there, and only by the
 * first of them. So voters that start apart have no secret until they meet, and empty directories wait for the one
 * that has the data.
 *
 * @param others those that have answered
 * @param silent how many have not
 * @param withGivenSecret how many hosts on the event bus take no part, because they were given their secret
 * @param isOfAllNodes whether each node of the Vert.x cluster has answered
 */
record SecretPoll(Standing own, List<Standing> others, int silent, int withGivenSecret, boolean isOfAllNodes) {
  /** The secret of stored objects and the user's own key come first, because they cannot be replaced. */
  private static final Comparator<Standing> FIRST = Comparator.comparing((Standing host) -> !host.hasLog())
      .thenComparing(host -> !host.hasOwnKey()).thenComparing(Standing::node);

  /** The host whose secret this one takes; empty if none has one, or if it is not clear which cluster is meant. */
  Optional<Standing> offer(Optional<String> stored) {
    List<Standing> offers = offers();
    return offers.stream().filter(host -> stored.equals(Optional.of(host.secret()))).findFirst()
        .or(() -> offers.stream().map(Standing::secret).distinct().count() == 1 ? Optional.of(offers.get(0))
            : Optional.empty());
  }

  /** Hosts that have begun a log outrank those that have not. */
  private List<Standing> offers() {
    List<Standing> all = others.stream().filter(host -> host.hasSecret() && host.fits(own))
        .sorted(Comparator.comparing(host -> host.key() == null)).toList();
    return all.stream().anyMatch(Standing::hasLog) ? all.stream().filter(Standing::hasLog).toList() : all;
  }

  /** Whether this host draws the secret now. */
  boolean letsDraw(int expected) {
    return own.votes() && silent == 0 && withGivenSecret == 0 && offers().isEmpty() && voters().size() >= expected
        && voters().get(0) == own;
  }

  private List<Standing> voters() {
    return Stream.concat(Stream.of(own), others.stream()).filter(host -> host.votes() && host.fits(own)).sorted(FIRST)
        .toList();
  }

  /** Whether a cluster has begun with another secret than the one with which this host is trying to begin one. */
  boolean isOutvoted() {
    return !own.hasLog() && offers().stream().anyMatch(Standing::hasLog)
        && offers().stream().noneMatch(host -> host.secret().equals(own.secret()));
  }

  /**
   * What keeps this host waiting until somebody steps in; empty if it only waits for more voters.
   *
   * @param secretSetting how the user would give the secret
   */
  Optional<String> obstacle(String secretSetting) {
    if (!offers().isEmpty()) {
      return Optional.of("there are two clusters on this event bus, and this host cannot tell which to join; stop the "
          + "voters of one, or move them to a Vert.x cluster of their own");
    } else if (withGivenSecret > 0) {
      return Optional.of("the other hosts on this event bus were given their secret, and do not pass it on; give this "
          + "host the same, as " + secretSetting);
    } else if (others.stream().anyMatch(host -> !host.fits(own))) {
      return Optional.of("the data directories of this host and of another on this event bus belong to different "
          + "clusters; start the one that shall join with an empty data directory");
    }
    return Optional.empty();
  }

  /** Whom this host waits for. */
  String awaited(int expected) {
    int present = voters().size();
    int more = expected - present;
    return silent > 0 ? "waiting for an answer from " + silent + " of the other hosts…"
        : !own.votes() || more <= 0 ? "waiting for the voters of the cluster…"
        : "waiting for " + more + " more " + (more == 1 ? "host" : "hosts") + " in this Vert.x cluster (" + present
            + " of " + expected + (present == 1 ? " is" : " are") + " there)…";
  }
}

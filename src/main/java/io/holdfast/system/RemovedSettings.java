package io.holdfast.system;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The switches, settings and options that no longer exist, each with its upgrade step. One that is still given stops
 * the start, because whoever gives it relies on an effect that it does not have.
 */
@ApiStatus.Internal
public final class RemovedSettings {
  private static final String GUIDE = "; see docs/upgrading.md";

  private record Removal(String step, String... names) {
    String refusal(String shown) {
      return shown + " has been removed. " + step + GUIDE;
    }
  }

  /** Each has the name of its environment variable, and then that of its system property. */
  private static final List<Removal> SWITCHES = List.of(
      new Removal("A call is now always withdrawn at its timeout. To wait longer, pass a Wait, or call "
          + "again. Then unset it", "HOLDFAST_WAITS", "holdfast.waits"),
      new Removal("Two proxies of one object are now always equal, and an exception keeps its class. Use an "
          + "IdentityHashMap to tell proxies apart, and then unset it", "HOLDFAST_PROXIES", "holdfast.proxies"),
      new Removal("If it has the value 0.3 or 0.3-exact, first mark each record that has Jackson's annotations with "
          + "@PlainForm, or its stored values may be misread. Then unset it", "HOLDFAST_VALUE_FORMS",
          "holdfast.valueForms"));

  /** The keys of a configuration, and the options of commands. */
  private static final List<Removal> SETTINGS = List.of(
      new Removal("Delete it. The host uses a value that suits every load", "spinMicros", "access.reloadMs",
          "journal.snapshotRecords", "journal.waitingBytes", "journal.reserveBytes", "limits.answersPerSession",
          "limits.historyFacts", "limits.historyBytes", "limits.stateBytes", "limits.bridge.strangers",
          "limits.bridge.strangerFrameBytes", "limits.bridge.handshakeMs", "limits.bridge.owedBytes",
          "limits.bridge.stallMs", "limits.bridge.registrations", "limits.bridge.unanswered",
          "limits.python.strangers", "limits.python.handshakeMs", "limits.python.stallMs"),
      new Removal("Delete it. A journal has one log, and the first start merges a divided one", "journal.shards",
          "--shard", "--shards"),
      new Removal("That is, its form as one text. Write \"http\": {\"address\": …}", "http"),
      new Removal("That is, its form as one text. Write \"cluster\": {\"address\": …}, or delete it if it is null",
          "cluster"),
      new Removal("Give the option --cluster-host instead", "clusterHost"));

  private RemovedSettings() {
  }

  /** Returns the error for a removed switch in these variables or in the system properties. An empty one is unset. */
  public static Optional<String> refusalOfSwitches(Map<String, String> environment) {
    return SWITCHES.stream().flatMap(each -> Stream.concat(
        ifSet(each, "the environment variable " + each.names[0], environment.get(each.names[0])),
        ifSet(each, "the system property " + each.names[1], System.getProperty(each.names[1])))).findFirst();
  }

  private static Stream<String> ifSet(Removal removal, String shown, String value) {
    return value == null || value.isEmpty() ? Stream.empty() : Stream.of(removal.refusal(shown));
  }

  /** Returns the error for the key of a configuration, or the option of a command, if it is a removed one. */
  public static Optional<String> refusalOf(String name) {
    return SETTINGS.stream().filter(each -> List.of(each.names).contains(name)).findFirst()
        .map(each -> each.refusal((name.startsWith("--") ? "the option " : "the setting ") + name));
  }
}

package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The short settings of a voter: {@code HostVerticle.voter}, or a verticle's config that leaves out the address or the
 * secret. Such a config has its own defaults: for example, a listener is off unless it is given.
 */
@ApiStatus.Internal
public final class VoterForm {
  /** The source of an address that the host has chosen itself. The log listens at that very port. */
  public static final String CHOSEN_ADDRESS = "the address of the event bus";
  private static final String METHOD = "HostVerticle.";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A setting that a method of {@code HostVerticle} has given. */
  public record Argument(String method, Setting setting, Object value) {
  }

  private VoterForm() {
  }

  /** The arguments override the config, as the command line overrides a file. */
  static void apply(Settings settings, List<Argument> arguments) {
    for (Argument argument : arguments) {
      String source = METHOD + argument.method;
      try {
        JsonNode value = JSON.valueToTree(argument.value);
        settings.put(argument.setting, argument.setting.kind().read(value, source), source);
      } catch (UsageException problem) {
        settings.problem(problem);
      }
    }
    if (hasMethods(settings) || lacksAddress(settings)) {
      for (Setting listener : List.of(Setting.BRIDGE, Setting.PYTHON, Setting.HTTP)) {
        if (!settings.isGiven(listener)) {
          settings.put(listener, "off", settings.source(listener));
        }
      }
    }
  }

  private static boolean hasMethods(Settings settings) {
    return settings.source(Setting.CLUSTER_EXPECT).startsWith(METHOD);
  }

  private static boolean lacksAddress(Settings settings) {
    return settings.embedding().isPresent() && settings.text(Setting.CLUSTER) == null
        && settings.count(Setting.CLUSTER_EXPECT) > 0;
  }

  /** Whether the host takes the address of its event bus. */
  public static boolean choosesAddress(Settings settings) {
    return settings.isOnClusteredVertx() && lacksAddress(settings);
  }

  static boolean hasChosenAddress(Settings settings) {
    return settings.source(Setting.CLUSTER).equals(CHOSEN_ADDRESS);
  }

  /** Whether the host agrees on the secret with the others. */
  public static boolean agreesOnSecret(Settings settings) {
    return settings.isOnClusteredVertx() && settings.text(Setting.CLUSTER_SECRET) == null
        && (settings.text(Setting.CLUSTER) != null || lacksAddress(settings));
  }

  /** Whether the host is in a cluster, but has yet to find its address or its secret. */
  public static boolean isIncomplete(Settings settings) {
    return choosesAddress(settings) || agreesOnSecret(settings);
  }

  /**
   * Whether one voter was asked for on a Vert.x that is not clustered. It runs as a single host, whose directory can
   * become that of a voter later.
   *
   * @throws UsageException if more were asked for, because they could not find each other
   */
  static boolean runsAlone(Settings settings) {
    int voters = settings.count(Setting.CLUSTER_EXPECT);
    if (lacksAddress(settings) && voters > 1) {
      throw new UsageException(settings.source(Setting.CLUSTER_EXPECT) + ": " + voters + " voters find each other "
          + "through a clustered Vert.x, and this instance is not clustered; create it with buildClustered(), or "
          + (hasMethods(settings) ? "call cluster(address, join, secretFile) on the voter"
              : "give cluster.address, cluster.join and cluster.secretFile"));
    }
    return lacksAddress(settings);
  }

  /**
   * Whether a new key for clients follows from the secret, so that all voters get the same. A complete config that
   * begins its cluster alone gets a random key, as it always has.
   */
  static boolean derivesKey(Settings settings, int expected) {
    return settings.embedding().isPresent()
        && (hasMethods(settings) || hasChosenAddress(settings) || expected != 1);
  }

  /** How this user would write the setting, for advice. */
  public static String spelling(Settings settings, Setting setting) {
    return hasMethods(settings) ? setting.key() + " in the config of the deployment" : setting.key();
  }
}

package io.holdfast.client;

import io.holdfast.client.future.CallFutures;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/** Reads the settings that keep the behaviour of an earlier version, for a client that connects now. */
@ApiStatus.Internal
public final class EarlierRules {
  private EarlierRules() {
  }

  /** Whether it withdraws the calls that its program gives up. */
  public static boolean withdraws() {
    return !isSet("waits", "0.6", "let calls continue after a timeout") && CallFutures.EXTENSIBLE;
  }

  /** Whether each proxy that its program asks for equals only itself. */
  public static boolean comparesByIdentity() {
    return hasProxiesOf07();
  }

  /** Whether a proxy throws the superclass in place of a cancellation, or of a copy that cannot be logged. */
  public static boolean throwsSuperclasses() {
    return hasProxiesOf07();
  }

  private static boolean hasProxiesOf07() {
    return isSet("proxies", "0.7", "let proxies compare and throw as in that version");
  }

  private static boolean isSet(String name, String version, String purpose) {
    String property = "holdfast." + name;
    String variable = "HOLDFAST_" + name.toUpperCase(Locale.ROOT);
    String setting = System.getProperty(property, System.getenv().getOrDefault(variable, ""));
    if (!setting.isEmpty() && !setting.equals(version)) {
      LoggerFactory.getLogger(SharedObjects.class).warn("The system property {} or the environment variable {} is "
          + "'{}', which has no effect. Set it to {} to {}, or remove it", property, variable, setting, version,
          purpose);
    }
    return setting.equals(version);
  }
}

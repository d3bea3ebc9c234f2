package io.holdfast.client;

import org.slf4j.LoggerFactory;

/** Reads the setting that keeps the waits of version 0.6, in which a call continues after it is given up. */
final class WaitRules {
  private static final String PROPERTY = "holdfast.waits";
  private static final String VARIABLE = "HOLDFAST_WAITS";
  private static final String OF_0_6 = "0.6";

  private WaitRules() {
  }

  /** Whether a client that connects now withdraws the calls that its program gives up. */
  static boolean withdraws() {
    String setting = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    if (!setting.isEmpty() && !setting.equals(OF_0_6)) {
      LoggerFactory.getLogger(SharedObjects.class).warn("The system property {} or the environment variable {} is "
          + "'{}', which has no effect. Set it to {} to let calls continue after a timeout, or remove it",
          PROPERTY, VARIABLE, setting, OF_0_6);
    }
    return CallFutures.EXTENSIBLE && !setting.equals(OF_0_6);
  }
}

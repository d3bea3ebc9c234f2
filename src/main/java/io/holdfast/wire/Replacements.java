package io.holdfast.wire;

import io.holdfast.model.Names;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;

/**
 * Warns when a name continues at another object, unless the program expects the end of the earlier one. Thread-safe.
 *
 * <p>Time is a counter here. A drop explains the end of the objects that were found before it, and an expiry explains
 * every end. So a program that drops an object at its start still hears when the next one is lost.
 */
@ApiStatus.Internal
public final class Replacements {
  private static final int MOST_WARNINGS = 20;
  private static final int MOST_ENDS = 1_000;
  private static final long ALWAYS = Long.MAX_VALUE;

  private final Logger log;
  private final String advice;

  // guarded by this
  private final Set<String> warned = new HashSet<>();
  private final Map<String, Long> ends = new LinkedHashMap<>(); // when each name was ended, the oldest first
  private long now;

  /** @param advice sentences that say what else the program can do, each followed by a space */
  public Replacements(Logger log, String advice) {
    this.log = log;
    this.advice = advice;
  }

  /** Returns true if an object with these options has a time to live. */
  public static boolean expiresWith(DictValue options) {
    return options.get("ttl_ms") instanceof IntValue;
  }

  /** The time to remember for an object that is looked up now. */
  public synchronized long now() {
    return now;
  }

  /** The program drops the present object of this name, or has heard that it has expired. */
  public synchronized void ends(String name) {
    expect(name, ++now);
  }

  /** The program gives the object of this name a time to live. */
  public synchronized void expires(String name) {
    expect(name, ALWAYS);
  }

  /** The program has removed the time to live. */
  public synchronized void neverExpires(String name) {
    ends.remove(name, ALWAYS);
  }

  private void expect(String name, long time) {
    if (Names.isAnonymous(name)) { // it has no successor
      return;
    }
    Long earlier = ends.remove(name);
    ends.put(name, earlier == null ? time : Math.max(earlier, time));
    if (ends.size() > MOST_ENDS) {
      ends.remove(ends.keySet().iterator().next());
    }
  }

  /**
   * The name continues at this object.
   *
   * @param foundAt when the earlier object was looked up
   * @param created whether the lookup has created the next object. Otherwise it may be older, and need not be empty
   */
  public synchronized void replaced(RefValue next, long foundAt, boolean created) {
    String name = next.name();
    // The workers of a pool attach again by themselves, and no journal keeps it.
    if (next.type().equals("pool") || ends.getOrDefault(name, 0L) > foundAt || warned.size() >= MOST_WARNINGS
        || !warned.add(name)) {
      return;
    }
    log.warn("'{}' continues at {} contents and holders of the earlier object are gone: it was lost with its node or "
        + "host, has expired, or somebody dropped it. {}To survive a crash, give the host a journal or the cluster "
        + "voters{}", name, created ? "a new object, which has just been created. The"
            : "another object, which this client has not created. Unless a split cluster has merged the two, the",
        advice, warned.size() == MOST_WARNINGS ? ". No more of these warnings follow" : "");
  }
}

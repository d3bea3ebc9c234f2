package io.holdfast.bench.nodes;

import java.util.HashMap;
import java.util.Map;

/** The plain class that both sides share. */
public final class Scores {
  private final Map<String, Long> totals = new HashMap<>();

  /** Returns the player's new total. */
  public long add(String player, long points) {
    return totals.merge(player, points, Long::sum);
  }
}

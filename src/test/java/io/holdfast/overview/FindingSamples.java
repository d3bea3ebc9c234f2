package io.holdfast.overview;

import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Findings as hosts send them. */
public final class FindingSamples {
  private FindingSamples() {
  }

  /** One of every kind, and every reason with a kind that no host sends today. */
  public static Stream<Stuck> all() {
    return Stream.concat(Arrays.stream(Finding.values()).map(kind -> kind.with(List.of(), List.of(), "Text.", 0, 0)),
        Arrays.stream(Reason.values())
            .map(reason -> new Stuck(reason, List.of(), List.of(), "Text.", 0, 0, "new", Optional.empty())));
  }
}

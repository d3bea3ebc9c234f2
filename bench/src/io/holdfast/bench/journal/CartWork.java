package io.holdfast.bench.journal;

import java.util.function.UnaryOperator;

/** One row of {@link LargeStates}: what each call does, with carts of so many lines. */
record CartWork(Kind kind, int lines) {
  static final int MOST_CARTS = 200;
  private static final int MOST_LINES = 100_000;

  /** What a call does. */
  enum Kind {
    NUMBER("one number changes", CartState::withNextTotal),
    RECORD("one record is replaced", CartState::withOneLineReplaced),
    ALL("all records are replaced", CartState::withAllLinesReplaced),
    READ("reads", state -> state),
    ENTRY("one entry is replaced", null);

    final String label;
    /** Null if the lines are not in the state. */
    final UnaryOperator<CartState> change;

    Kind(String label, UnaryOperator<CartState> change) {
      this.label = label;
      this.change = change;
    }
  }

  static CartWork parse(String text) {
    String[] parts = text.split(":");
    return new CartWork(Kind.valueOf(parts[0]), Integer.parseInt(parts[1]));
  }

  /** There are fewer of the largest carts, so that all stay in the heap. */
  int carts() {
    return Math.min(MOST_CARTS, MOST_LINES / Math.max(1, lines));
  }

  @Override
  public String toString() {
    return kind + ":" + lines;
  }
}

package io.holdfast.bench.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The state that {@link LargeStates} measures. With 500 lines, its JSON has 23 KB. */
public record CartState(long total, List<Line> lines) {
  /** A small record. */
  public record Line(String sku, int quantity, long cents) {
    static Line of(int index) {
      return new Line("sku-" + index, 1, 1_000 + index);
    }

    Line more() {
      return new Line(sku, quantity % 9 + 1, cents);
    }
  }

  static CartState of(int lines) {
    return new CartState(0, IntStream.range(0, lines).mapToObj(Line::of).toList());
  }

  CartState withNextTotal() {
    return new CartState(total + 1, lines);
  }

  CartState withOneLineReplaced() {
    List<Line> next = new ArrayList<>(lines);
    int index = (int) (total * 31 % next.size());
    next.set(index, next.get(index).more());
    return new CartState(total + 1, next);
  }

  CartState withAllLinesReplaced() {
    return new CartState(total + 1, lines.stream().map(Line::more).toList());
  }
}

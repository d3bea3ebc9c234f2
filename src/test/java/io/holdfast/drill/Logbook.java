package io.holdfast.drill;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Counts the customers' calls for the act during which they began. Thread-safe. */
final class Logbook {
  private static final String ROW = "%-16s %8s %7s %7s %13s%n";

  private static final class Page {
    private final String act;
    private final long beganNs = System.nanoTime();
    private final Map<String, List<String>> failures = new TreeMap<>(); // the errors for each kind of call and cause
    private int calls;
    private long longestNs;

    Page(String act) {
      this.act = act;
    }
  }

  private final List<Page> pages = new ArrayList<>();

  synchronized void begin(String act) {
    System.out.println(Instant.now() + " the drill comes to " + act);
    pages.add(new Page(act));
  }

  /** Makes a call, and checks its answer. Returns false if it got an error. */
  <T> boolean call(String kind, Supplier<Future<T>> call, Consumer<T> check) {
    long beganNs = System.nanoTime();
    try {
      check.accept(Patience.await(call.get()));
      note(kind, beganNs, null);
    } catch (AssertionError wrong) {
      note(kind, beganNs, "a wrong answer: " + wrong.getMessage());
    } catch (RuntimeException failure) {
      note(kind, beganNs, String.valueOf(failure instanceof CompletionException ? failure.getCause() : failure));
      return false;
    }
    return true;
  }

  /** @param error null if the call has succeeded */
  synchronized void note(String kind, long beganNs, String error) {
    Page page = pages.stream().filter(each -> each.beganNs <= beganNs).reduce((earlier, later) -> later).orElseThrow();
    page.calls++;
    page.longestNs = Math.max(page.longestNs, System.nanoTime() - beganNs);
    if (error != null) {
      String line = kind + ": " + error.replaceAll("\\s+", " ");
      String cause = line.replaceAll("[\\d, ]+", " ");
      if (!page.failures.containsKey(cause)) { // with its time, to find it in the hosts' logs
        System.out.printf("%s UNEXPECTED %.500s%n", Instant.now(), line);
      }
      page.failures.computeIfAbsent(cause, first -> new ArrayList<>()).add(line);
    }
  }

  synchronized List<String> unexpected() {
    return pages.stream().flatMap(page -> page.failures.keySet().stream()
        .map(cause -> page.act + ", " + page.failures.get(cause).get(0))).toList();
  }

  synchronized String table() {
    StringBuilder table = new StringBuilder(ROW.formatted("act", "took", "calls", "failed", "longest wait"));
    for (int i = 0; i < pages.size(); i++) {
      Page page = pages.get(i);
      long endNs = i + 1 < pages.size() ? pages.get(i + 1).beganNs : System.nanoTime();
      table.append(ROW.formatted(page.act, seconds(endNs - page.beganNs), page.calls,
          page.failures.values().stream().mapToInt(List::size).sum(), seconds(page.longestNs)));
      page.failures.forEach((cause, errors) ->
          table.append("  %4d UNEXPECTED, such as %.500s%n".formatted(errors.size(), errors.get(0))));
    }
    return table.toString();
  }

  private static String seconds(long ns) {
    return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
  }
}

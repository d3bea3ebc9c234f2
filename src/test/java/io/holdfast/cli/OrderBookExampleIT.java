package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/order-book}. The system property {@code holdfast.orders} gives the size of the large book. */
@LongTest
@Tag("lane:heaps") @Tag("actor") @Tag("examples")
class OrderBookExampleIT {
  private static final Path EXAMPLE = Path.of("examples/order-book").toAbsolutePath();
  private static final long RUN_S = 3_600;

  @TempDir
  private Path directory;
  private final Random random = Seeds.random(1);
  private final List<String> requests = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();
  // A book in the heap, which never takes anything back: it checks before it changes.
  private final List<Quote> quotes = new ArrayList<>();
  private final NavigableSet<Quote> buys = new TreeSet<>(
      Comparator.<Quote>comparingLong(quote -> -quote.price).thenComparingLong(quote -> quote.arrival));
  private final NavigableSet<Quote> sells = new TreeSet<>(
      Comparator.<Quote>comparingLong(quote -> quote.price).thenComparingLong(quote -> quote.arrival));
  private long arrivals;

  private final class Quote {
    private final int id = quotes.size();
    private final boolean isBuy = random.nextBoolean();
    private long price;
    private long arrival;
    private long open;
    private long filled;
    private long cents;

    NavigableSet<Quote> own() {
      return isBuy ? buys : sells;
    }

    NavigableSet<Quote> others() {
      return isBuy ? sells : buys;
    }

    boolean accepts(Quote other, long limit) {
      return isBuy ? other.price <= limit : other.price >= limit;
    }

    void fill(long shares, long at) {
      open -= shares;
      filled += shares;
      cents += shares * at;
    }
  }

  @Test
  void itPrintsWhatItsReadmeSays() throws IOException {
    assertThat(run(EXAMPLE.resolve("requests.txt")))
        .isEqualTo(ReadmeIT.blocks("text", Files.readString(EXAMPLE.resolve("README.md"))).getFirst().lines().toList());
  }

  @Test
  void aSmallBookTradesAsOneInTheHeapDoes() throws IOException {
    tradeUntil(300, 30);
  }

  @Test
  @ReleaseTest
  void aMillionOrdersWaitInAHeapOf256Megabytes() throws IOException {
    tradeUntil(Integer.getInteger("holdfast.orders", 1_000_000), 2);
  }

  /** Fills the book with so many waiting orders. After a restart, it trades on, and reads up to 20,000 orders. */
  private void tradeUntil(int waiting, int percentToTrade) throws IOException {
    while (buys.size() + sells.size() < waiting) {
      request(percentToTrade);
    }
    runAndCompare();
    for (int i = 0; i < Math.min(waiting, 5_000); i++) {
      request(50);
    }
    for (int id = 0; id < quotes.size(); id += 1 + quotes.size() / 20_000) {
      Quote quote = quotes.get(id);
      requests.add("show " + id);
      expected.add(id + " has " + quote.open + " open, and " + quote.filled + " filled for " + quote.cents);
    }
    assertThat(String.join("\n", expected)).contains("trades", "too few shares", "not open", "needs a side");
    runAndCompare();
  }

  private void request(int percentToTrade) {
    boolean mayTrade = random.nextInt(100) < percentToTrade;
    int kind = mayTrade && !quotes.isEmpty() ? random.nextInt(4) : 0;
    Quote quote = kind < 2 ? new Quote() : quotes.get(random.nextInt(quotes.size()));
    long shares = random.nextLong(1, mayTrade ? 200 : 100);
    long price = 10_000 + (quote.isBuy == mayTrade ? 1 : -1) * random.nextLong(1, mayTrade ? 100 : 1_000);
    if (kind < 2) {
      place(quote, kind == 1 ? shares * 3 : shares, price, kind == 1);
    } else if (kind == 2) {
      amend(quote, random.nextInt(4) == 0 ? 0 : shares, price);
    } else if (send("cancel " + quote.id, quote.open == 0 ? "the order is not open" : null)) {
      quote.own().remove(quote);
      quote.open = 0;
    }
  }

  private void place(Quote quote, long shares, long price, boolean isFillOrKill) {
    long offered = 0;
    for (Quote other : quote.others()) {
      if (offered >= shares || !quote.accepts(other, price)) {
        break;
      }
      offered += other.open;
    }
    if (send((quote.isBuy ? "buy " : "sell ") + quote.id + " " + shares + " at " + price
        + (isFillOrKill ? " fill-or-kill" : ""),
        isFillOrKill && offered < shares ? "too few shares at that price" : null)) {
      quotes.add(quote); // so the next order takes the id of a rejected one
      match(quote, shares, price);
    }
  }

  private void amend(Quote quote, long shares, long price) {
    if (send("amend " + quote.id + " " + shares + " at " + price, quote.open == 0 ? "the order is not open"
        : shares == 0 ? "an order needs a side, shares and a price" : null)) {
      quote.own().remove(quote);
      match(quote, shares, price);
    }
  }

  /** @param rejection null if the book must accept the request */
  private boolean send(String request, String rejection) {
    requests.add(request);
    if (rejection != null) {
      expected.add(request + ": " + rejection);
    }
    return rejection == null;
  }

  private void match(Quote quote, long shares, long price) {
    quote.open = shares;
    quote.price = price;
    quote.arrival = arrivals++;
    while (quote.open > 0 && !quote.others().isEmpty() && quote.accepts(quote.others().first(), price)) {
      Quote best = quote.others().first();
      long traded = Math.min(quote.open, best.open);
      quote.fill(traded, best.price);
      best.fill(traded, best.price);
      expected.add(quote.id + " trades " + traded + " at " + best.price + " with " + best.id);
      if (best.open == 0) {
        quote.others().remove(best);
      }
    }
    if (quote.open > 0) {
      quote.own().add(quote);
    }
  }

  private void runAndCompare() throws IOException {
    List<String> printed = run(Files.write(directory.resolve("requests.txt"), requests));
    for (int i = 0; i < Math.min(printed.size(), expected.size()); i++) {
      assertThat(printed.get(i)).as("line %d", i + 1).isEqualTo(expected.get(i));
    }
    assertThat(printed.size()).as("the number of lines").isEqualTo(expected.size());
    requests.clear();
    expected.clear();
  }

  private List<String> run(Path file) throws IOException {
    List<String> command = HostJvm.java("-Xmx256m", "-XX:+ExitOnOutOfMemoryError",
        "-Dlogback.configurationFile=" + Path.of("conf/logback.xml").toAbsolutePath());
    if (requests.size() > 100_000) {
      command.remove("-XX:TieredStopAtLevel=1"); // so long a run gains from the optimizing compiler
    }
    command.addAll(List.of(EXAMPLE.resolve("Exchange.java").toString(), file.toString()));
    try (CommandRun run = CommandRun.program(directory, Map.of(), command)) {
      CommandRun.Ended ended = run.ended(RUN_S);
      assertThat(ended.code()).as("the exit code, after %s", ended.err()).isZero();
      return ended.out();
    }
  }
}

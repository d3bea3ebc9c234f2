package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The lines that a command has printed so far on one of its outputs. */
final class CommandOutput extends OutputStream {
  /** What follows a report of a blocked thread: an exception with the place of the thread. */
  private static final Pattern BLOCKED = Pattern.compile("\\tat |io\\.vertx\\.core\\.VertxException: Thread blocked");

  private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
  private final List<String> unfiltered = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private boolean isInReport;
  private boolean isClosed;
  private int next;

  /** Copies the output of a process, until it ends. */
  void follow(InputStream pipe) {
    Await.inBackground("output of a process", () -> {
      try (pipe) {
        pipe.transferTo(this);
      } catch (IOException e) {
        add("the test cannot read more: " + e);
      }
      close();
    });
  }

  @Override
  public synchronized void write(int oneByte) {
    unfinished.write(oneByte);
    if (oneByte == '\n') {
      finishLine();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    finishLine();
  }

  private void finishLine() {
    unfinished.toString(StandardCharsets.UTF_8).lines().forEach(this::add);
    unfinished.reset();
    notifyAll();
  }

  private synchronized void add(String line) {
    unfiltered.add(line);
    isInReport = line.contains("BlockedThreadChecker") || isInReport && BLOCKED.matcher(line).lookingAt();
    if (!isInReport) {
      lines.add(line);
    }
  }

  /** Without Vert.x's reports of blocked threads, which a busy machine causes, too. {@code EventLoopsIT} judges. */
  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  synchronized List<String> unfiltered() {
    return List.copyOf(unfiltered);
  }

  /** Waits for a line behind the one that this method has returned last. Empty after the deadline or the end. */
  synchronized Optional<String> next(Predicate<String> which, long deadlineS) {
    Optional<Integer> found = indexOf(next, which, deadlineS);
    found.ifPresent(index -> next = index + 1);
    return found.map(lines::get);
  }

  /** The same for any line but so many first ones. */
  synchronized Optional<String> find(int skipped, Predicate<String> which, long deadlineS) {
    return indexOf(skipped, which, deadlineS).map(lines::get);
  }

  synchronized List<String> awaitAll(long deadlineS) {
    indexOf(lines.size(), line -> false, deadlineS);
    assertThat(isClosed).as("the end of an output that has %s", lines).isTrue();
    return lines();
  }

  private Optional<Integer> indexOf(int first, Predicate<String> which, long deadlineS) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(deadlineS);
    for (int index = first; awaitLine(index, end); index++) {
      if (which.test(lines.get(index))) {
        return Optional.of(index);
      }
    }
    return Optional.empty();
  }

  private boolean awaitLine(int index, long endNanos) {
    while (index >= lines.size() && !isClosed && endNanos - System.nanoTime() > 0) {
      assertDoesNotThrow(() -> TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime()));
    }
    return index < lines.size();
  }
}

package io.holdfast.schema;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The distinct warnings about one class of a user. Each is logged when it first occurs. Thread-safe. */
@ApiStatus.Internal
public final class Warnings {
  /** Further warnings are dropped. */
  public static final int MOST = 10;
  private static final int LONGEST = 600;
  private static final ThreadLocal<Set<String>> COLLECTED = new ThreadLocal<>();
  private static final Logger log = LoggerFactory.getLogger(Warnings.class);

  private final List<String> all = new CopyOnWriteArrayList<>();

  /** Returns the warnings that the work causes on this thread, also known ones. They are neither kept nor logged. */
  public static Set<String> during(Runnable work) {
    Set<String> collected = new LinkedHashSet<>();
    COLLECTED.set(collected);
    try {
      work.run();
      return collected;
    } finally {
      COLLECTED.remove();
    }
  }

  /** Adds a sentence, unless it is known. It must contain no data of users. */
  public void add(String sentence) {
    String kept = sentence.length() <= LONGEST ? sentence : sentence.substring(0, LONGEST) + "…";
    if (COLLECTED.get() != null) {
      COLLECTED.get().add(kept);
    } else if (isNew(kept)) {
      synchronized (this) {
        if (isNew(kept)) {
          all.add(kept);
          log.warn("{}", kept.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ")); // a worker's text must not begin a line
        }
      }
    }
  }

  /** The same for what loses nothing that is stored, so that {@link #during} does not report it. */
  public void advise(String sentence) {
    if (COLLECTED.get() == null) {
      add(sentence);
    }
  }

  private boolean isNew(String sentence) {
    return all.size() < MOST && !all.contains(sentence);
  }

  /** Returns the warnings, the earliest first. */
  public List<String> list() {
    return List.copyOf(all);
  }
}

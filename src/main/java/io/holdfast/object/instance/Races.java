package io.holdfast.object.instance;

import java.util.ConcurrentModificationException;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;

/** Recognises that a state could not be read because another thread was changing it, so that a retry may succeed. */
final class Races {
  private static final int MOST_CAUSES = 10;

  private Races() {
  }

  /** Whether a collection that changes while it is read may have thrown this. */
  static boolean mayExplain(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES).anyMatch(Races::isSymptom);
  }

  private static boolean isSymptom(Throwable thrown) {
    return thrown instanceof ConcurrentModificationException || thrown instanceof IndexOutOfBoundsException
        || thrown instanceof NoSuchElementException || thrown instanceof NullPointerException
        && Stream.of(thrown.getStackTrace()).limit(1).anyMatch(top -> top.getClassName().startsWith("java.util.")
            && !top.getClassName().equals(Objects.class.getName()));
  }
}

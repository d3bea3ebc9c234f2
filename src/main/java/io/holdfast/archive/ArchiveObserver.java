package io.holdfast.archive;

import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** Hears what the work on an archive has to tell people. Any thread may call it. */
@ApiStatus.Internal
public interface ArchiveObserver {
  /** Takes the number of bytes of each step of a long piece of work. */
  interface Progress extends LongConsumer, AutoCloseable {
    @Override
    default void close() {
      // nothing was shown
    }
  }

  void say(String sentence);

  /** @param verb what is done with the bytes, such as "copied" */
  default Progress progress(String verb, long bytes) {
    return step -> { };
  }
}

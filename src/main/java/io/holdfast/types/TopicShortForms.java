package io.holdfast.types;

import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The operations of a {@link SharedTopic} without their parameter {@code skipLost}.
 *
 * @param <V> the class of the messages
 */
public interface TopicShortForms<V> {
  /** Returns the messages from this number on, and fails with Gap if that message was dropped. */
  default Future<Messages<V>> read(long from, int most, Wait wait) {
    return ((SharedTopic<V>) this).read(from, most, wait, Optional.empty());
  }

  /** Returns the messages from the subscription's position on, and fails with Gap if that message was dropped. */
  default Future<Messages<V>> next(String name, int most, Wait wait) {
    return ((SharedTopic<V>) this).next(name, most, wait, Optional.empty());
  }

  /** Creates a subscription, and fails with Gap if its first message was dropped. */
  default Future<Long> subscribe(String name, Optional<Long> from) {
    return ((SharedTopic<V>) this).subscribe(name, from, Optional.empty());
  }
}

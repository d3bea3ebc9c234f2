package io.holdfast.types.queue;

import io.holdfast.kit.KitPerTest;

/** Gives each test a queue. */
abstract class WithQueue extends KitPerTest {
  WithQueue() {
    object(QueueObject.class);
  }

  void put(Object... items) {
    for (Object item : items) {
      call("put", item, 0);
    }
  }
}

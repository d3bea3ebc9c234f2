package io.holdfast.spring;

/**
 * Closes a context when only Hazelcast keeps the JVM alive. Hazelcast has no daemon threads, so an application that
 * only calls would otherwise outlive its own work.
 */
final class CallerExit {
  /** The JVM's thread that waits for the others when {@code main} has returned. */
  private static final String WAITS_FOR_ALL = "DestroyJavaVM";

  private CallerExit() {
  }

  /**
   * Returns the thread that watches. An interrupt ends it.
   *
   * @param ofHazelcast what the names of the member's threads begin with
   */
  static Thread watch(String ofHazelcast, Runnable close) {
    return Thread.ofPlatform().daemon().name("holdfast-spring-exit").start(() -> {
      try {
        for (Thread next = ofApplication(ofHazelcast); next != null; next = ofApplication(ofHazelcast)) {
          next.join();
        }
        // Not a daemon, or the JVM would end as soon as Hazelcast has.
        Thread.ofPlatform().daemon(false).name("holdfast-spring-close").start(close);
      } catch (InterruptedException closed) {
        // The context has been closed by the application.
      }
    });
  }

  private static Thread ofApplication(String ofHazelcast) {
    return Thread.getAllStackTraces().keySet().stream().filter(each -> !each.isDaemon()
        && !each.getName().equals(WAITS_FOR_ALL) && !each.getName().startsWith(ofHazelcast)).findAny().orElse(null);
  }
}

package io.holdfast.object.instance;

import io.holdfast.model.plain.PlainMethod;

/** The kind of thread on which a method of a plain class runs. */
enum MethodThread {
  /** The event loop of the object. */
  EVENT_LOOP,
  /** A worker of Vert.x. The call keeps the object's turn until the method returns. */
  WORKER,
  /** A thread for this call alone, on which it may wait for another caller: see {@code MethodThreads}. */
  OWN;

  /**
   * Chooses the thread of a method. Unless {@code onWorker} is set, this may read the files of its class.
   *
   * @param onWorker whether the object's class or deployment asks for a worker
   * @param allowsOwn whether a call of the object may begin while another is half done
   */
  static MethodThread of(PlainMethod method, boolean onWorker, boolean allowsOwn) {
    if (onWorker) {
      return allowsOwn && method.blocking().isSynchronizer() ? OWN : WORKER;
    } else if (!method.blocking().blocks() && !method.isInterruptible()) {
      return EVENT_LOOP;
    }
    return allowsOwn ? OWN : WORKER;
  }
}

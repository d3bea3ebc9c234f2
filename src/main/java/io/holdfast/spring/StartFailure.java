package io.holdfast.spring;

import io.holdfast.server.settings.UsageException;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Why Holdfast keeps the application from starting. The message is complete without the cause. */
final class StartFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  StartFailure(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Waits for a step of the start, which may need other nodes. The end of the JVM ends the wait, because Spring's
   * shutdown hook would wait for the start.
   *
   * @param problem begins the message if the step fails
   */
  static <T> T await(Future<T> step, String problem) {
    CompletableFuture<T> done = step.toCompletionStage().toCompletableFuture();
    Thread hook = new Thread(() -> done.completeExceptionally(new IllegalStateException("the JVM is stopping")));
    try {
      Runtime.getRuntime().addShutdownHook(hook);
      return done.get();
    } catch (ExecutionException e) {
      Throwable why = e.getCause();
      throw new StartFailure(problem + ": " + (why instanceof UsageException
          ? HoldfastProperty.inWordsOfSpring(why.getMessage())
          : Objects.toString(why.getMessage(), why.toString())), why);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartFailure(problem + ": the thread was interrupted", e);
    } finally {
      remove(hook);
    }
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException stopping) {
      // The JVM has taken its hooks.
    }
  }
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.OperationModel;
import io.holdfast.model.fields.SpringProxies;
import io.holdfast.object.loop.InstanceHandlers;
import io.holdfast.object.loop.InstanceHandlers.Pending;
import org.jetbrains.annotations.ApiStatus;

/** What the code of a class with a stored state must not do. Hosts, the test kit and preflight share these rules. */
@ApiStatus.Internal
public final class InstanceRules {
  /** Why a change is refused that no code on the instance's context has made. */
  public static final String FOREIGN_CHANGE = "another thread has changed its fields, and such a change could be "
      + "stored half done. Make it in a task of ObjectExecutor.current(), or in a timer or a callback of Vert.x";

  private InstanceRules() {
  }

  /**
   * Checks an instance that its factory has just made, before it gets a stored state. May read the file of its class.
   *
   * @throws Failed with all that is wrong
   */
  public static void require(Recipe recipe, Object made) {
    Object instance = SpringProxies.targetOf(made);
    String timers = recipe.hasHooks() || recipe.isPerKey() ? null : ForeignThreads.refusalOfTimers(instance);
    String closing = ClosingCode.of(recipe, instance.getClass()).refusal();
    if (timers != null || closing != null) {
      throw new Failed("TypeError",
          timers == null ? closing : closing == null ? timers : timers + ". Also, " + closing);
    }
  }

  /** Why the call that has just run must not end; null if it may. On the instance's context. */
  public static String leftByCalls(Recipe recipe, InstanceHandlers handlers) {
    Pending left = recipe.hasHooks() ? null : handlers.leftByCalls();
    return left == null ? null : "a call has left " + left.words + " behind, which a restart or takeover would lose. "
        + "Keep what is pending in fields, and start it again in afterRestore(). If it is a timeout, cancel it before "
        + "the method's Future completes";
  }

  public static String changedByRead(OperationModel operation) {
    return "the fields have changed while " + operation.name() + " ran, which is declared as reading. Remove that "
        + "method from reading(), or name a field that only caches in without()";
  }

  /** Whether {@code close()} sends what the fields hold, so that it must not run on a copy of a real state. */
  public static boolean flushesOnClose(Recipe recipe, Object instance) {
    return ClosingCode.of(recipe, instance.getClass()).flushes();
  }

  /** Why a host reports it if {@code close()} has changed the state; null if it foresees such a change. */
  public static String whyCloseMustNotChange(Recipe recipe, Object instance) {
    return ClosingCode.of(recipe, instance.getClass()).foreseesChange() ? null : ClosingCode.UNFORESEEN;
  }
}

package io.holdfast.object.loop;

import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.call.CallSpan;
import io.holdfast.model.call.Cancellation;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.system.LogBackend;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.MDC;

/**
 * What a user's code finds around itself during one operation: a Vert.x context with the operation's {@link Origin} and
 * span, on which its callbacks run, too, and the names of object and operation in the MDC.
 */
@ApiStatus.Internal
public final class OperationContext {
  private static final String OBJECT = "holdfast.object";
  private static final String OPERATION = "holdfast.operation";

  private final ContextInternal context; // null in a test kit
  private final String object;
  private final String operation;

  /** Vert.x has no hook around callbacks, so their MDC is set when they log. That needs Vert.x to be initialized. */
  private static final class Callbacks {
    private static final ThreadLocal<Boolean> IS_SHOWN = ThreadLocal.withInitial(() -> false);
    static final Runnable HOOK = LogBackend.beforeEachLine(Callbacks::showCurrent);

    static void add(ContextInternal context, OperationContext operation) {
      ContextInternal.LOCAL_MAP.get(context, ConcurrentHashMap::new).put(OperationContext.class, operation);
    }

    private static void showCurrent() {
      ContextInternal context = ContextInternal.current();
      ConcurrentMap<Object, Object> locals = context == null || !context.isDuplicate() ? null
          : ContextInternal.LOCAL_MAP.get(context);
      if (locals != null && locals.get(OperationContext.class) instanceof OperationContext now) {
        show(now.object, now.operation);
        IS_SHOWN.set(true);
      } else if (IS_SHOWN.get()) {
        show(null, null);
        IS_SHOWN.set(false);
      }
    }
  }

  /**
   * @param code as {@link ObjectEnvironment#codeContext}
   * @param call null if no call has led to the code
   */
  public OperationContext(ContextInternal code, Origin origin, String operation, Call call) {
    this.operation = operation;
    object = Names.isAnonymous(origin.object()) ? "~" : origin.object(); // such a name is a capability
    CallSpan span = call == null ? null : call.span();
    context = code == null ? null : span != null ? span.context() : code.duplicate();
    if (context != null) {
      origin.mark(context);
      Callbacks.add(context, this);
    }
  }

  /** Begins the span of a call that is part of a trace. @param code as {@link ObjectEnvironment#codeContext} */
  public static void trace(ContextInternal code, Call call, ObjectType type) {
    if (call.data().trace() != null && code != null && code.tracer() != null) {
      OperationModel own = type.model().find(call.operation());
      OperationModel known = own != null ? own : ObjectOperations.MODEL.find(call.operation());
      call.tracedBy(new CallSpan(code, known == null ? null : CallSpan.method(type.name(), known.name()), call,
          System::nanoTime));
    }
  }

  /** Nobody waits for the operation's result any more. */
  public void cancelResult() {
    if (context != null) {
      Cancellation.run(context);
    }
  }

  /** A virtual thread in {@code Future.await} has given up its context, which an interrupt would leave stuck. */
  public static boolean isSuspended(Thread thread) {
    return thread.isVirtual() && Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().startsWith("io.vertx.core.") && frame.getMethodName().equals("await"));
  }

  /** Runs this thread in the operation. @return ends that */
  public Runnable enter() {
    if (context != null && Callbacks.HOOK != null) { // most operations log nothing, and need not pay for the MDC
      Callbacks.HOOK.run();
      ContextInternal outer = context.beginDispatch();
      return () -> context.endDispatch(outer);
    }
    String outerObject = MDC.get(OBJECT);
    String outerOperation = outerObject == null ? null : MDC.get(OPERATION);
    ContextInternal outer = context == null ? null : context.beginDispatch();
    show(object, operation);
    return () -> {
      show(outerObject, outerOperation);
      if (context != null) {
        context.endDispatch(outer);
      }
    };
  }

  private static void show(String object, String operation) {
    if (object == null) {
      MDC.remove(OBJECT);
      MDC.remove(OPERATION);
    } else {
      MDC.put(OBJECT, object);
      MDC.put(OPERATION, operation);
    }
  }
}

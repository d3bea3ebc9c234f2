package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.IntValue;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Decides whom a call means if a class has a method with the name of an operation that every object has. */
@ApiStatus.Internal
public final class CommonNames {
  public static final String CANCEL = "cancel";
  public static final String DESCRIBE = "describe";
  /** Asks for the host's description, also of an object whose class has a {@code describe}. */
  public static final String DESCRIPTION = "$describe";
  /** Removes the object, also one whose class has a {@code drop}. */
  public static final String REMOVAL = "$drop";
  /** Lets the object expire, also one whose class has an {@code expireAfter}. */
  public static final String EXPIRY = "$expire_after";
  /** The overload by which {@code $drop} and the like travel without the $, as hosts of all versions know them. */
  public static final String OF_HOST = "$host";
  /** Clients and operators rely on these at every object, so no class can replace them. */
  public static final Set<String> RESERVED = Set.of("batch", "drop", "expire_after", "facts", "never_expire",
      "put_back", "who");
  /** These delete the object. If its class has such a method, a call must say which of the two it means. */
  private static final Set<String> ENDING = Set.of("drop", "expire_after");

  private CommonNames() {
  }

  /** Whether both every object and a class of any kind can have an operation with this name. */
  public static boolean isShared(String operation) {
    return operation.equals(CANCEL) || operation.equals(DESCRIBE);
  }

  /** Whether this operation of every object can be asked for with {@link #OF_HOST}, or with a $ before its name. */
  public static boolean hasHostForm(String operation) {
    return operation.equals(DESCRIBE) || ENDING.contains(operation);
  }

  /** The name of the operation for a method of a plain class or of a view, given in snake case. */
  public static String unreserved(String method) {
    return RESERVED.contains(method) ? method + "_" : method;
  }

  /** The operation of the type that the call means; null if there is none, or if it means that of every object. */
  public static OperationModel ownOperation(TypeModel type, CallData call) {
    OperationModel own = type.find(call.operation());
    return own == null || asksForDescription(call) || cancelsCall(call, own.isInternal()) ? null : own;
  }

  /** Whether the call means a method of its name, if the class has one. */
  public static boolean mayMeanMethod(CallData call) {
    return !asksForDescription(call) && !cancelsCall(call, false);
  }

  private static boolean asksForDescription(CallData call) {
    return OF_HOST.equals(call.arguments().overload()) && call.operation().equals(DESCRIBE);
  }

  /** Clients of all versions may cancel a call in this form, so it must never reach a method of the class. */
  private static boolean cancelsCall(CallData call, boolean isInternal) {
    Arguments given = call.arguments();
    return call.operation().equals(CANCEL) && (given.overload() == null || isInternal) && given.size() == 1
        && given.value(0) instanceof IntValue && (given.name(0) == null || given.name(0).equals("call"))
        && Sender.of(call.caller().session()) instanceof Sender.Client;
  }

  /** The arguments of a caller that has no request ids to cancel, and so means the class's own {@code cancel}. */
  public static Arguments forClass(String operation, Arguments given) {
    return operation.equals(CANCEL) ? given.forOverload(Arguments.BEST_FIT) : given;
  }

  /** The arguments of a caller that may mean a method. Its {@code drop} waits for the class, which alone can tell. */
  public static Arguments inDoubt(String operation, Arguments given) {
    return ENDING.contains(operation) && given.overload() == null ? given.forOverload(Arguments.BEST_FIT) : given;
  }

  /**
   * Refuses a reserved operation if a method may be meant: {@code drop} must not remove the object then. Clients drop
   * unnamed objects by themselves, and use the other reserved operations for their own work.
   */
  public static void requireUnmistaken(TypeModel type, CallData call) {
    String operation = call.operation();
    String overload = call.arguments().overload();
    boolean mayMeanMethod = overload == null ? ENDING.contains(operation) && !Names.isAnonymous(call.target().name())
        : !overload.equals(OF_HOST) && RESERVED.contains(operation);
    if (mayMeanMethod && type.methods().has(operation)) {
      throw new BadArguments(type.name() + "." + operation + " did not run, because every object has an operation of "
          + "that name, too; call the method of the class as '" + unreserved(operation) + "'"
          + (ENDING.contains(operation) ? ", or the operation that removes the object as '$" + operation + "'" : ""));
    }
  }

  /** The method whose operation would have this name, if that is a reserved name with its underscore. */
  public static Optional<String> reservedMethodOf(String operation) {
    return RESERVED.stream().filter(method -> unreserved(method).equals(operation)).findAny();
  }

  /** Call this if a cancellation has found no call. If its caller may have meant the method, false would mislead. */
  public static void requireMeantNoMethod(TypeModel type, Arguments given) {
    OperationModel own = type.find(CANCEL);
    if (own != null && !own.isInternal() && given.name(0) == null && own.accepts(given)) {
      throw new BadArguments("no call with this number is waiting, and " + type.name() + ".cancel did not run. To call "
          + "that method with one whole number, use a proxy, pass the argument by name, or "
          + "send \"overload\":\"*\" with the call");
    }
  }
}

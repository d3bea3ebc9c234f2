package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.IntValue;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Decides whom a call means if a class has a method with the name of an operation that every object has. */
@ApiStatus.Internal
public final class CommonNames {
  public static final String CANCEL = "cancel";
  public static final String DESCRIBE = "describe";
  /** Asks for the host's description, also of an object whose class has a {@code describe}. */
  public static final String DESCRIPTION = "$describe";
  /** The overload by which {@link #DESCRIPTION} travels as {@code describe}, which hosts of all versions know. */
  public static final String OF_HOST = "$host";
  /** Clients and operators rely on these at every object, so no class can replace them. */
  public static final Set<String> RESERVED = Set.of("batch", "drop", "expire_after", "facts", "never_expire",
      "put_back", "who");

  private CommonNames() {
  }

  /** Whether both every object and a class of any kind can have an operation with this name. */
  public static boolean isShared(String operation) {
    return operation.equals(CANCEL) || operation.equals(DESCRIBE);
  }

  /** The name of the operation for a method of a plain class, given in snake case. */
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

  /** Refuses a call of a reserved operation if it was meant for a method: {@code drop} must not remove the object. */
  public static void requireUnmistaken(TypeModel type, CallData call) {
    String name = call.operation();
    if (call.arguments().overload() != null && RESERVED.contains(name) && type.methods().has(name)) {
      throw new BadArguments(type.name() + "." + name + " did not run, because every object has an operation of that "
          + "name, too; call the method of the class as '" + unreserved(name) + "'");
    }
  }

  /** Call this if a cancellation has found no call. If its caller may have meant the method, false would mislead. */
  public static void requireMeantNoMethod(TypeModel type, Arguments given) {
    OperationModel own = type.find(CANCEL);
    if (own != null && !own.isInternal() && given.name(0) == null && own.accepts(given)) {
      throw new BadArguments("no call with this number is waiting, and " + type.name() + ".cancel did not run. To call "
          + "that method with one whole number, use a proxy of version 0.7 or later, pass the argument by name, or "
          + "send \"overload\":\"*\" with the call");
    }
  }
}

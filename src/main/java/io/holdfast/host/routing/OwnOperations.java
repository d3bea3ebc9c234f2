package io.holdfast.host.routing;

import io.holdfast.access.Decision;
import io.holdfast.access.Permission;
import io.holdfast.access.Principal;
import io.holdfast.model.CallData;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectOperations;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Applies the permission {@value Permission#OWN} to calls that are addressed to an object. Operations of the host, such
 * as {@code revert_actor}, ask {@link Principal} directly, so this permission never allows them.
 */
@ApiStatus.Internal
public final class OwnOperations {
  /** Clients take their own calls back with these, by themselves. Without them, an item that nobody gets is lost. */
  private static final Set<String> OF_OWN_CALLS = Set.of("cancel", "put_back");

  private OwnOperations() {
  }

  /**
   * Whether the permission covers this operation. The name decides, because this host may lack the class.
   * Whatever Holdfast adds to an object is either in {@link ObjectOperations}, or begins with a dollar sign.
   */
  public static boolean include(String operation) {
    return !operation.startsWith("$") && ObjectOperations.MODEL.find(operation) == null
        || OF_OWN_CALLS.contains(operation);
  }

  /** Whether this permission lets the user call the operation on an object with this name and type. */
  public static boolean allow(Principal user, String object, String type, String operation) {
    return include(operation) && user.may(object, type, Permission.OWN, false);
  }

  /** The same for {@code describe}, which the permission covers only if it is a method of the class. */
  static boolean allowMethod(Principal user, String type, TypeModel model, CallData call) {
    return call.operation().equals(CommonNames.DESCRIBE) && model != null
        && CommonNames.ownOperation(model, call) != null && user.may(call.target().name(), type, Permission.OWN, false);
  }

  /** Decides by all permissions of the user, including this one. */
  static Decision decide(Principal user, String object, String operation) {
    Decision byName = user.decide(object, operation);
    if (byName == Decision.DENIED && operation.equals(CommonNames.DESCRIBE) && user.hasOwnOperations(object)) {
      return Decision.DEPENDS_ON_CALL;
    }
    Decision asOwn = byName != Decision.ALLOWED && include(operation) ? user.decide(object, Permission.OWN)
        : Decision.DENIED;
    return asOwn == Decision.DENIED ? byName : asOwn;
  }

  /** A stack shows the code behind an operation, which somebody who may only call it need not see. */
  static boolean hideStack(Principal user, String object, String operation) {
    return user.hasOwnOperations(object) && user.decide(object, operation) != Decision.ALLOWED;
  }
}

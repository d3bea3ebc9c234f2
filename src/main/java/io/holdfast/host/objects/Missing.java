package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import org.jetbrains.annotations.ApiStatus;

/** The errors for a name that no object has. */
@ApiStatus.Internal
public final class Missing {
  private Missing() {
  }

  public static ObjectGone gone(String name) {
    return HoldfastException.about(name, true,
        new ObjectGone("the object '" + name + "' is gone; ask for the name again to get a new one"));
  }

  static String lost(String name, String address) {
    return "'" + name + "' was lost with its node, " + address + ", which has left the cluster";
  }

  public static NoSuchObject noSuchObject(String name) {
    String message = Names.isAnonymous(name) ? "the object '" + HoldfastException.shortened(name)
        + "' no longer exists. It had no name, so it lived in the memory of a host that was restarted since, or it was "
        + "dropped. Make a new one; objects with a name can outlive their host"
        : "no object is called '" + HoldfastException.shortened(name) + "'; create it first, or list the objects with "
            + "'holdfast ls'";
    return HoldfastException.about(name, false, new NoSuchObject(message));
  }

  /** If the target names an incarnation, its object existed, so it is gone rather than unknown. */
  public static HoldfastException of(CallTarget target, Throwable failure) {
    return failure instanceof NoSuchObject && target.incarnation() != CallTarget.ANY ? gone(target.name())
        : HoldfastException.ofCallNotMade(failure);
  }
}

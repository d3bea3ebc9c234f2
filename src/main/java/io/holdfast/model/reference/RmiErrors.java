package io.holdfast.model.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.rmi.ConnectException;
import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The exceptions that a method with {@code throws RemoteException} expects. */
@ApiStatus.Internal
public final class RmiErrors {
  private RmiErrors() {
  }

  public static boolean areDeclaredBy(Method method) {
    return Stream.of(method.getExceptionTypes()).anyMatch(each -> each.getName().equals("java.rmi.RemoteException")
        || each.isAssignableFrom(IOException.class) && RemoteTypes.isOfRmi(method.getDeclaringClass()));
  }

  /** Returns the failure itself if it is the object's own, or if the method declares no such exception. */
  public static Throwable of(HoldfastException failure, Method method) {
    return failure instanceof Failed || !areDeclaredBy(method) ? failure : OfModule.of(failure);
  }

  /** In a class of its own, because a runtime may lack the module {@code java.rmi}. */
  private static final class OfModule {
    static Throwable of(HoldfastException failure) {
      String message = failure.getMessage();
      RemoteException made = failure instanceof ObjectGone || failure instanceof NoSuchObject
          ? new NoSuchObjectException(message)
          : failure instanceof Unavailable ? new ConnectException(message) : new RemoteException(message);
      made.detail = failure;
      return made;
    }
  }
}

package io.holdfast.object.reference;

import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.ObjectOperations;
import io.holdfast.value.RefValue;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An object's calls are trusted, so whoever passes it a reference must be allowed to make them. */
@ApiStatus.Internal
public final class ProxyRights {
  private ProxyRights() {
  }

  /** The operations that a proxy with this interface can call. */
  public static Stream<String> operationsOf(Class<?> view) {
    return RemoteTypes.methods(view).map(each -> Names.snakeCase(each.getName()));
  }

  /** Throws {@code Denied} unless the caller may call these operations of the reference. */
  public static void requireRights(Call call, RefValue reference, Stream<String> operations) {
    if (call.rights() != PassedRights.ALL) {
      operations.forEach(each ->
          call.rights().require(reference.name(), each, ObjectOperations.MODEL.find(each) == null));
    }
  }
}

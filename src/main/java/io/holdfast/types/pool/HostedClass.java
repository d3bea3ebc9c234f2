package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectOperations;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * A class that a worker offers.
 *
 * @param doc what it is; may be empty
 * @param methods what can be called, by name; empty if that is known only when an object is made. A Java worker adds
 *     the signatures of its methods, each with the reason why it was left out, if it was, as its doc
 */
public record HostedClass(String doc, Map<String, HostedMethod> methods) {
  /** @throws BadArguments if actors cannot have this type or these methods */
  @ApiStatus.Internal
  public void requireFitForActors(String type) {
    if (!ActorNames.TYPE.matcher(type).matches()) {
      throw new BadArguments("'" + HoldfastException.shortened(type) + "' cannot be a type of actors; use up to 100 "
          + "lower-case letters, digits and underscores, a letter first");
    }
    requireFitForActors(type, methods.keySet());
  }

  /** @throws BadArguments if actors cannot have internal methods with these names */
  @ApiStatus.Internal
  public static void requireFitAsInternal(String type, Collection<String> methods) {
    requireFitForActors(type, methods);
  }

  private static void requireFitForActors(String type, Collection<String> methods) {
    for (String method : methods) {
      // Standard-library clients put these names into source code, and run that.
      if (!method.matches("\\p{L}[\\p{L}\\p{Nd}_]{0,199}")
          || ObjectOperations.MODEL.find(method) != null && !CommonNames.isShared(method)) {
        throw new BadArguments(type + " cannot have the method '" + HoldfastException.shortened(method) + "'; use up "
            + "to 200 letters, digits and underscores, and no name of an operation that every object has");
      }
    }
  }

  /** With the methods of another version. One only reads if it does in both. */
  HostedClass and(HostedClass other) {
    Map<String, HostedMethod> all = new TreeMap<>(methods);
    other.methods.forEach((name, method) -> all.merge(name, method, (own, its) -> own.reads ? its : own));
    return new HostedClass(doc, all);
  }

  /** The characters of its docs and names. */
  long length() {
    return doc.length() + methods.entrySet().stream()
        .mapToLong(method -> 1 + method.getKey().length() + method.getValue().doc().length()).sum();
  }

  /**
   * A method.
   *
   * @param doc what it does; may be empty
   * @param reads whether it never changes the object
   */
  public record HostedMethod(String doc, boolean reads) {
  }
}

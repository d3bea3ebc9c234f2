package io.holdfast.model.reference;

import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** The names of children and listeners on the wire. {@code docs/bridge-protocol.md} describes them for clients. */
@ApiStatus.Internal
public final class ReferenceNames {
  /** The type of a reference to a client's object, whose methods get the events of their names. */
  public static final String LISTENER = "$listener";
  /** The type of a reference to a client's function, which gets every event. */
  public static final String FUNCTION = "$function";
  /** The operation with which a client polls for the events of its listeners. */
  public static final String EVENTS = "$events";
  /** The operation that lists the parameters which take a listener. */
  public static final String LISTENERS = "$listeners";
  /** The host's {@code find}, as an operation of a child. */
  public static final String FIND = "$find";
  /** The operation with which the host has an object remove the listeners that have ended. */
  public static final String SWEEP = "$sweep";
  /** No other name has this character. A child is {@code PARENT*ID}, and its parent knows it as {@code ID*METHOD}. */
  private static final char SEPARATOR = '*';
  /** Anything shorter is a mistyped name, and gets the error for that. */
  private static final int SHORTEST_ID = 16;

  private ReferenceNames() {
  }

  public static boolean isListener(Value value) {
    return value instanceof RefValue its && (its.type().equals(LISTENER) || its.type().equals(FUNCTION));
  }

  /** Whether the operation shows only what the caller's own session has passed or received. */
  public static boolean isBookkeeping(String operation) {
    String method = methodOf(operation);
    return method.equals(EVENTS) || method.equals(LISTENERS) || method.equals(FIND);
  }

  public static String ofChild(String parent, String id) {
    return parent + SEPARATOR + id;
  }

  /** Returns null if the name is not that of a child. */
  public static String childIn(String name) {
    int at = name.indexOf(SEPARATOR);
    return at <= 0 || name.length() - at <= SHORTEST_ID ? null : name.substring(at + 1);
  }

  /** The object that serves the calls of this name: its parent, or itself. */
  public static String rootOf(String name) {
    return childIn(name) == null ? name : name.substring(0, name.indexOf(SEPARATOR));
  }

  /** The operation of the parent that calls this method of a child. */
  public static String operationOf(String child, String method) {
    return child + SEPARATOR + method;
  }

  /** Returns null if the operation is the object's own. */
  public static String childCalledBy(String operation) {
    int at = operation.indexOf(SEPARATOR);
    return at < 0 ? null : operation.substring(0, at);
  }

  public static String methodOf(String operation) {
    return operation.substring(operation.indexOf(SEPARATOR) + 1);
  }
}

package io.holdfast.client;

/**
 * Tells a program that one of its listeners does not get all events. See {@link SharedObjects#onListenerNotice}.
 *
 * @param listener the lambda or object that the program has passed
 * @param object the name of the shared object; for a child, that of its parent
 * @param reason a sentence for people
 */
public record ListenerNotice(Object listener, String object, Kind kind, String reason) {
  /** What has happened. */
  public enum Kind {
    /** It has missed events at this point, or may have. It gets the later ones. */
    MISSED,
    /** It gets no more events, unless the program passes it again. */
    ENDED
  }
}

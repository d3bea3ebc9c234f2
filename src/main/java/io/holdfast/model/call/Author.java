package io.holdfast.model.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * Who has made a call, as the history of an actor shows it to people. It never has the secret id of a session.
 *
 * @param user empty for the shared key, and for code in the cluster
 * @param name of the client, of the sending actor, or of the reminder; empty for the other kinds
 */
@ApiStatus.Internal
public record Author(AuthorKind kind, String user, String name) {
  public static final Author UNKNOWN = new Author(AuthorKind.UNKNOWN, "", "");

  /** The log stores the ordinals, so a new kind comes last. */
  public enum AuthorKind {
    UNKNOWN,
    CLIENT,
    /** A message or a request of another actor, or of the same. */
    ACTOR,
    /** The continuation of one of the actor's tasks or requests. */
    OUTCOME,
    /** A progress report of one of its tasks. */
    TASK,
    REMINDER,
    /** Its handler of refused messages. */
    REFUSAL;

    private static final AuthorKind[] ALL = values();

    /** Returns {@link #UNKNOWN} for a kind of a later version. */
    public static AuthorKind of(long ordinal) {
      return ordinal >= 0 && ordinal < ALL.length ? ALL[(int) ordinal] : UNKNOWN;
    }
  }

  public static Author of(AuthorKind kind, String name) {
    return new Author(kind, "", name);
  }
}

package io.holdfast.overview;

/**
 * Who has caused a change of an actor.
 *
 * @param kind {@code client}, {@code actor}, {@code task}, {@code request}, {@code reminder}, {@code refusal},
 *     {@code operator} or {@code migration}; {@code outcome} if it is not known whether a task or a request has ended;
 *     otherwise {@code unknown}
 * @param user empty for the shared key, and for code in the cluster
 * @param name of the client, of the sending actor, or of the reminder; otherwise empty
 * @param text all of this in words, such as {@code web-3 (user ana)} or {@code its task}
 */
public record ChangeCaller(String kind, String user, String name, String text) {
}

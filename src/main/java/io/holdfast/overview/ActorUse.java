package io.holdfast.overview;

import java.util.Optional;

/**
 * The actors of one type.
 *
 * @param actors how many have a state, a reminder or a message to deliver
 * @param loaded how many are in use now; the others take only the bytes of their data
 * @param waiting how many messages they have sent that are not delivered yet
 * @param delay the message or reminder that has waited longest; empty if none waits
 * @param failed how many messages and reminders were refused since this host leads, and no actor handled that
 * @param lastFailure the latest of those
 */
public record ActorUse(String type, long actors, long loaded, long waiting, Optional<Overview.Event> delay, long failed,
    Optional<Overview.Event> lastFailure) {
}

package io.holdfast.actor.code;

import org.jetbrains.annotations.ApiStatus;

/**
 * The state version of a class of actors.
 *
 * @param version 0 for a worker that does not tell it
 * @param downgrades whether the class can store earlier versions
 * @param fingerprint a hash of its code, which stays the same through a restart; null if it is not known
 */
@ApiStatus.Internal
public record ClassVersion(long version, boolean downgrades, Long fingerprint) {
}

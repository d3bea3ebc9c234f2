/**
 * Finds out whether an object survives the way to a value and back. {@code RoundTrip} decides which types need a trial,
 * and {@code CopyCheck} compares an object with its copy.
 */
package io.holdfast.model.binding.checks;

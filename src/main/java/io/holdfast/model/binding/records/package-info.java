/**
 * Converts records with Jackson's annotations, and the records in a state.
 *
 * <p><b>Large states.</b> A value remembers its JSON, its weight, and the immutable record that it was checked against.
 * Where the next state contains the same record instance, it reuses all of this, so only new parts are converted and
 * encoded. A worker sends its whole state, so the host finds the new items of its lists by comparison. Start at
 * {@code ImmutableRecord}, {@code ReusingList}, {@code StateJson} and {@code UntypedState}.
 */
package io.holdfast.model.binding.records;

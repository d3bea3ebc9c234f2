/**
 * The forms of a typed value: what callers write, what they are shown, and the one by which values are compared.
 *
 * <p><b>Forms.</b> Words and JSON are decoded, and answers are encoded. Conditions and fingerprints compare the
 * canonical form. Python has its own reader, {@code actors/data/}, because validators are users' code; the cases in
 * {@code clients/contract/values} hold it to the host's. A host asks the other hosts for the classes that it lacks.
 * Start at {@code Decoder}, {@code Encoder}, {@code Canonical} and {@code ClassCatalog}.
 */
package io.holdfast.schema.forms;

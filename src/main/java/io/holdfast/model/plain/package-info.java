/**
 * Reads classes and interfaces that were not written for Holdfast. Start at {@code PlainClass}, which decides which
 * methods can be called, for hosts and for workers.
 *
 * <p><b>Simple classes stay as they are.</b> A class is <i>simple</i> if it is open to reflection, and each public
 * method has a name of its own, and takes and returns values. Releases up to 0.6 shared only such classes, and their
 * programs rely on the details. So a simple class gains no operations, its fluent methods return a copy, and only its
 * interruptible methods leave the event loop. They keep the turn while they wait, unless {@code SafeFields} finds that
 * calls may overlap.
 */
package io.holdfast.model.plain;

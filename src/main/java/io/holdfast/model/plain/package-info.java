/**
 * Reads classes and interfaces that were not written for Holdfast. Start at {@code PlainClass}, which decides which
 * methods can be called, for hosts and for workers.
 *
 * <p>A method that waits for another caller keeps its object's turn, unless {@code SafeFields} finds that calls may
 * overlap, or the deployment says so.
 */
package io.holdfast.model.plain;

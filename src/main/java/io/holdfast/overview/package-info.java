/** What is in use, what is stuck, and why: the answers of {@code who}, {@code clients} and {@code overview}. */
package io.holdfast.overview;

/*
 * For those who change this package. These notes stay out of the published Javadoc.
 *
 * An overview reads only ObjectsInUse, for a millisecond at a time. StuckFinder then decides on another thread what is
 * stuck.
 */

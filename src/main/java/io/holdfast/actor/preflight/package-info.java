/** Says what new code would do to stored values, for {@code preflight}, {@code migrate --dry-run} and the test kit. */
package io.holdfast.actor.preflight;

/**
 * Says what new code would do to stored values, for {@code preflight}, {@code migrate --dry-run} and the test kit.
 *
 * <p>A class gives a {@code Trial} of each value, {@code Reviewer} judges it, and {@code Findings} counts and words the
 * verdicts. Python's kit has a copy of the rule, which {@code ChangeReportTest} holds to the same cases.
 * {@code ObjectPreflight} adds durable objects and singletons to the same report.
 */
package io.holdfast.actor.preflight;

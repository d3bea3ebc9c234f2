/**
 * Transactions: a call, and all calls that it makes to the durable objects of its partition, as one record.
 *
 * <p>The objects of a partition run in one JVM and share one log, so there is no coordinator and nothing to recover. A
 * {@code Transaction} runs its calls one after the other, and holds each object until it ends. Meanwhile the changes
 * are {@code Drafts}, which nobody else sees. {@code Participant} is the side of an object, and {@code BatchRun} makes
 * the calls of a client's batch.
 */
package io.holdfast.object.transaction;

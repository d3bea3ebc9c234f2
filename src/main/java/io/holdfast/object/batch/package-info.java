/**
 * Batches over several objects. Such a batch is a {@code JointTurn} and one record. The objects join it in the order of
 * their names, so batches cannot deadlock. Each {@code BatchMember} runs its calls in a {@code CallBatch}, as a batch
 * of one object does.
 */
package io.holdfast.object.batch;

/**
 * The objects of this host, by name, and how they come from the log and go back to it.
 *
 * <p><b>Remembered schemas.</b> They are records in the log of partition 0, and each host exchanges them with the
 * leader of that partition. The version that a type stores before a rollback is recorded in the same way. Start at
 * {@code SchemaRegistry} and {@code Migrations}.
 *
 * <p><b>Pauses.</b> What an operator has paused is a record in the log of every partition. Start at
 * {@code PauseRegistry}. {@code ActorShard}, {@code TaskRelay} and {@code ScheduleRunner} obey it.
 */
package io.holdfast.host.objects;

/**
 * The type {@code schedule}: its jobs, their times, and what runs them.
 *
 * <p>A schedule calls objects like any client, in a session that outlives restarts ({@code ScheduleRunner}). Each run
 * is first stored as a durable fact, and that fact gives the call its request id. {@code AccessFilter} checks the
 * permission for a scheduled call when the call is scheduled. It recognises such a call among the arguments by its
 * type, {@code ObjectCall}.
 */
package io.holdfast.types.schedule;

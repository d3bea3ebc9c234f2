/**
 * Runs the operations and tasks of actors in workers. No other package of actors calls the pool.
 *
 * <p><b>Code in workers.</b> The worker's answer becomes the {@code Effects}, and nothing changes before they are
 * committed. So any attempt may be repeated. A call that has lost two workers may be what kills them, so its worker
 * gets no second such call during the first 10 s of that call. Start at {@code WorkerTurn}, {@code WorkerTasks} and
 * {@code OfferedActors}.
 */
package io.holdfast.actor.worker;

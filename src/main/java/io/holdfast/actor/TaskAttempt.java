package io.holdfast.actor;

/**
 * The attempt of a task that runs.
 *
 * @param id a UUID that all attempts of this task share, and no other task has. As an idempotency key, prefer
 *     your own data: after a restore, the same work may start again with another id
 * @param actor the name of the actor that has made the task
 * @param number 1 for the first attempt. One that a restart or a failover has cut short comes again with its number
 */
public record TaskAttempt(String id, String actor, int number) {
  /**
   * That of the calling code: the method of a task, or on a host also a Vert.x callback of it.
   *
   * @throws IllegalStateException anywhere else
   */
  public static TaskAttempt current() {
    return TaskContext.current().attempt();
  }
}

package io.holdfast.overview;

import org.jetbrains.annotations.ApiStatus;

/**
 * Reminders, tasks or schedules that an operator has paused.
 *
 * @param name {@code all}, a type of actors such as {@code order/}, or tasks such as {@code payments.charge}
 * @param sinceMs how long the pause has lasted
 * @param text says what waits, and how to resume it
 */
public record Pause(String name, long sinceMs, String text) {
  /** With the usual text. */
  @ApiStatus.Internal
  public static Pause of(String name, long sinceMs) {
    String what = name.equals("all") ? "All reminders, tasks and schedules"
        : (name.endsWith("/") ? "The reminders and tasks of " : "The tasks of ") + name;
    return new Pause(name, sinceMs, what + " wait until you run 'holdfast resume " + name + "'.");
  }
}

/**
 * Decides when tasks may begin, if they have a rate or were throttled. It knows keys and times, but no tasks.
 *
 * <p>A {@code RateRule} gives each task a key. Each key that is in use has one {@code Pace} in the whole cluster, which
 * the relays of all partitions reach through their {@code Pacer}. A relay asks twice:
 *
 * <ol>
 *   <li>It <b>books</b> the next free slots, and waits for them. So partitions take turns, and nobody polls.
 *   <li>When an attempt has its place among those that run at once, it asks to <b>start</b>. Only this step enforces
 *       the rate. So attempts that were delayed after their booking cannot begin in a burst.
 * </ol>
 *
 * <p>Paces are not in the log. A limiter hands out a whole window at once, and so has to store each permit. A pace
 * spaces its slots evenly, so a new leader that knows nothing of it gives away little more than one slot.
 */
package io.holdfast.actor.rate;

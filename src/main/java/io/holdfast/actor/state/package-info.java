/**
 * Conditions on states, paths into them, edits by operators, and the items that {@code ChangesTo} sends.
 *
 * <ul>
 *   <li><b>States.</b> Reading a state does not load the actor. An edit by an operator is a turn. A search looks only
 *       at names that its user may read. Start at {@code ReadService}, {@code StateScan} and {@code StateNumbers}.
 *   <li><b>Migrations.</b> The command drives a migration, and the host keeps no cursor. Each step is a turn of one
 *       actor, in which its class converts the state and a page of entries. Code that starts during a rollback asks the
 *       leader whether the rollback goes on, before it stores anything. Start at {@code TypeMigration},
 *       {@code ActorMigration}, {@code Downgrader}, {@code Drift} and {@code Migrations}.
 *   <li><b>Readers' versions.</b> A reader names its version, and a class converts in memory, in batches, outside any
 *       turn. The leader does so for conditions, and the reader's host for results. Start at {@code ReadersClasses},
 *       {@code ReadService}, {@code ReaderVersions}, {@code StateFilter} and {@code ClusterConverter}.
 * </ul>
 */
package io.holdfast.actor.state;

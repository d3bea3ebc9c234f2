/**
 * The event loops and contexts that objects run on: their time, the tasks that pass between them, and how busy objects
 * share one. Start at {@code Loop}. A test kit has a {@code ManualLoop}, which needs no thread.
 */
package io.holdfast.object.loop;

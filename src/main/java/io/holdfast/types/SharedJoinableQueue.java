package io.holdfast.types;

import io.holdfast.model.SharedType;

/**
 * A {@link SharedQueue} under another name, for programs that use Python's {@code JoinableQueue}.
 *
 * @param <V> the class of the items
 */
@SharedType(value = "joinable_queue", python = "JoinableQueue", doc = "A queue under another name, "
    + "for programs that use Python's JoinableQueue. Options and operations are those of queue.")
public interface SharedJoinableQueue<V> extends SharedQueue<V> {
}

package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.ChangedDefault;

/**
 * A {@link SharedQueue} under another name, for programs that use Python's {@code JoinableQueue}.
 *
 * @param <V> the class of the items
 */
@SharedType(value = "joinable_queue", python = "JoinableQueue", doc = "A queue under another name, "
    + "for programs that use Python's JoinableQueue. Options and operations are those of queue.")
@ChangedDefault(option = "max_dead_letters", was = 1_000, protocol = 6, meanwhile = 1_000_000)
public interface SharedJoinableQueue<V> extends SharedQueue<V> {
}

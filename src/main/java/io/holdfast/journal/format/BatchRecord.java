package io.holdfast.journal.format;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The turns of several objects that took part in one batch. They are read back one by one, but all or none. */
@ApiStatus.Internal
public record BatchRecord(List<TurnRecord> turns) implements JournalRecord {
}

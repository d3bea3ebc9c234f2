package io.holdfast.journal.format;

import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the cluster remembers of one type of actors, or of one interface of tasks. Only partition 0 has this record.
 *
 * @param revision the record with the highest revision holds
 * @param schemas of the classes that have run, the oldest first. The journal does not look into them
 * @param storedVersion the version in which later classes store states and entries before a rollback; 0 for their own
 * @param downgraders the fingerprints of the code that has begun that rollback
 */
@ApiStatus.Internal
public record TypeSchemas(String name, long revision, List<Value> schemas, long storedVersion, List<Long> downgraders)
    implements JournalRecord, StoredRecord {
  public TypeSchemas(String name, long revision, List<Value> schemas, long storedVersion) {
    this(name, revision, schemas, storedVersion, List.of());
  }

  /** Returns the record that holds, of this and another of the same name. */
  public TypeSchemas orLater(TypeSchemas other) {
    return other.revision > revision ? other : this;
  }
}

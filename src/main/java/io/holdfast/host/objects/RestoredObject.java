package io.holdfast.host.objects;

import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.snapshot.StoredObject;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectVerticle;

/** An object that a journal brings back, and that is no actor. */
sealed interface RestoredObject {
  Made made();

  /** Takes the next of its records. */
  void replay(StoredRecord record);

  Captured capture();

  /** It will never serve: deletes what it has on disk. */
  default void discard() {
    if (this instanceof Loaded loaded) {
      loaded.verticle.runtime().discard();
    }
  }

  private static void replay(StoredRecord record, ObjectRuntime object) {
    if (record instanceof Kept kept) {
      object.replay(kept);
    } else if (record instanceof KeptFacts more) {
      object.replay(more.facts());
    } else if (record instanceof Turn turn) {
      object.replay(turn);
    }
  }

  /** An object that can be deployed. */
  record Loaded(Made made, ObjectVerticle verticle) implements RestoredObject {
    @Override
    public void replay(StoredRecord record) {
      RestoredObject.replay(record, verticle.runtime());
    }

    @Override
    public Captured capture() {
      return verticle.runtime().capture();
    }
  }

  /**
   * An object whose class this host does not have. Its records stay encoded as they were written until the class is
   * registered, or until a host with the class reads the journal.
   *
   * @param why what is wrong with its class
   * @param lacksClass false if the host has a class of its type, which could not load it
   */
  record Dormant(Made made, StoredObject stored, String why, boolean lacksClass) implements RestoredObject {
    @Override
    public void replay(StoredRecord record) {
      stored.add(record);
    }

    @Override
    public Captured capture() {
      return stored.capture();
    }
  }
}

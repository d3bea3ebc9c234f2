package io.holdfast.object.paging;

import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.FactCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A scratch file of a {@link FactSpill}, and which of its facts are still needed. */
final class SpillFile {
  /** Where some facts are at one moment. It never changes, so any thread may read them. */
  record SpillPlaces(SpillFile[] files, int[] positions) {
    /** Of facts that were written. */
    static SpillPlaces of(List<? extends SpillableFact> facts) {
      return new SpillPlaces(facts.stream().map(one -> one.file).toArray(SpillFile[]::new),
          facts.stream().mapToInt(one -> one.position).toArray());
    }

    /** Blocks. */
    List<byte[]> read() throws IOException {
      List<byte[]> facts = new ArrayList<>(files.length);
      while (facts.size() < files.length) {
        int from = facts.size();
        int to = from + 1;
        while (to < files.length && files[to] == files[from]) {
          to++;
        }
        facts.addAll(files[from].stored.read(Arrays.copyOfRange(positions, from, to)));
      }
      return facts;
    }
  }

  final Scratch.IndexedFile stored;
  final Set<String> references;
  /** By position; null for those that are gone, or in a later file. */
  final SpillableFact[] needed;
  long neededBytes;

  private final long weight;
  private final long heapBytes;

  /** Writes the facts. Blocks. */
  SpillFile(List<Object> facts, long heapBytes, FactCodec codec, Scratch scratch) throws IOException {
    this.heapBytes = heapBytes;
    weight = facts.stream().mapToLong(fact -> codec.weigh(fact, Integer.MAX_VALUE)).sum();
    references = Set.copyOf(FactPage.referencesOf(facts, codec));
    needed = new SpillableFact[facts.size()];
    stored = scratch.writeIndexed(facts.stream().map(codec::encode).toList());
  }

  /** About what {@link FactCodec#weigh} says of one fact. */
  long weight(int position) {
    return share(weight, position);
  }

  /** About the heap that one fact takes when it is read. */
  long heapBytes(int position) {
    return share(heapBytes, position);
  }

  private long share(long ofAll, int position) {
    return Math.round((double) ofAll * stored.bytes(position) / stored.bytes());
  }
}

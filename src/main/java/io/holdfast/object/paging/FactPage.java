package io.holdfast.object.paging;

import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.model.JavaValues;
import io.holdfast.value.References;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Consecutive facts of an object's snapshot: in the heap, in a scratch file, or both. They never change, so the file is
 * written at most once. They leave the heap only while the file has them and the {@link Pager} does not want them.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class FactPage {
  /** Begins what stands for a page among the facts of a checkpoint. No fact begins so. */
  private static final byte LINK = 0;
  /** Stands in a file for a fact that nobody reads any more. */
  private static final byte[] ERASED = {};

  final long heapBytes;
  /** Its latest read. Belongs to the pager. */
  Future<Void> reading;

  private final FactCodec codec;
  private final int size;
  private final long weight;
  private volatile List<?> facts; // null while only the file has them
  private Scratch.FactFile file; // null until it is written
  private Set<String> references; // likewise
  private boolean isWanted = true;
  private boolean isFree;
  private BitSet needed; // the positions that its file has to have; null for all

  FactPage(List<?> facts, long heapBytes, FactCodec codec) {
    this.facts = facts;
    this.heapBytes = heapBytes;
    this.codec = codec;
    size = facts.size();
    weight = facts.stream().mapToLong(fact -> codec.weigh(fact, Integer.MAX_VALUE)).sum();
  }

  /**
   * A page in a checkpoint.
   *
   * @param index what its object keeps in the heap of it
   */
  public record Link(String file, long heapBytes, int size, long weight, Set<String> references, Value index) {
    /** Null if these bytes are a fact. */
    public static Link in(byte[] fact) {
      return fact.length == 0 || fact[0] != LINK ? null
          : JavaValues.toJava(ValueJson.fromBytes(fact, 1, fact.length - 1), Link.class);
    }

    byte[] encode() {
      byte[] json = ValueJson.toBytes(JavaValues.toValue(this));
      return ByteBuffer.allocate(1 + json.length).put(LINK).put(json).array();
    }
  }

  FactPage(Link link, Scratch.FactFile file, FactCodec codec) {
    this.file = file;
    this.codec = codec;
    heapBytes = link.heapBytes;
    size = link.size;
    weight = link.weight;
    references = Set.copyOf(link.references);
    isWanted = false;
  }

  /** About what its facts take while they are in the heap. */
  public long heapBytes() {
    return heapBytes;
  }

  /** See {@link FactCodec#weigh}. */
  public long weight() {
    return weight;
  }

  /** Null if they are not in the heap. They may leave it at any time; operations use {@link Pager#read}. */
  public List<?> factsInHeap() {
    return facts;
  }

  /** The size of its file; 0 if it has none. */
  public synchronized long fileBytes() {
    return file == null ? 0 : file.bytes();
  }

  /**
   * For the snapshot of a page that is not in the heap. No argument may change afterwards.
   *
   * @param present the positions of the facts that count
   * @param changed facts that take the place of others, by position
   * @param index for {@link PagedObject#restorePage}; asked for on any thread
   */
  public synchronized FactsOnDisk onDisk(BitSet present, Map<Integer, ?> changed, Supplier<Value> index) {
    Set<String> names = references;
    if (!changed.isEmpty()) {
      names = referencesOf(changed.values(), codec);
      names.addAll(references);
    }
    Set<String> own = references;
    return new Selection(file, present, changed, codec, names, weight * (present.cardinality() - changed.size()) / size
        + changed.values().stream().mapToLong(fact -> codec.weigh(fact, Integer.MAX_VALUE)).sum(),
        name -> new Link(name, heapBytes, size, weight, own, index.get()));
  }

  /** As above, for a page that its object cannot restore from a link. A checkpoint gets a copy of the facts. */
  public synchronized FactsOnDisk onDisk(BitSet present) {
    return new Selection(file, present, Map.of(), codec, references, weight * present.cardinality() / size, null);
  }

  /** @param link null if a checkpoint cannot refer to the file */
  private record Selection(Scratch.FactFile file, BitSet present, Map<Integer, ?> changed, FactCodec codec,
      Set<String> references, long weight, Function<String, Link> link) implements FactsOnDisk {
    /** Facts that stay in the heap mean more to the object than their places, so it has to apply them. */
    @Override
    public byte[] keepIn(Path checkpoint) throws IOException {
      return link != null && changed.isEmpty() ? link.apply(file.linkInto(checkpoint)).encode() : null;
    }

    @Override
    public List<byte[]> read() throws IOException {
      List<byte[]> all = file.read();
      return present.stream().mapToObj(i -> changed.containsKey(i) ? codec.encode(changed.get(i)) : all.get(i))
          .toList();
    }
  }

  static Set<String> referencesOf(Iterable<?> some, FactCodec codec) {
    Set<String> names = new HashSet<>();
    some.forEach(fact -> References.in(codec.toValue(fact).parts(), found -> names.add(found.name())));
    return names;
  }

  // ---------------------------------------------------------------- between heap and disk

  synchronized void want(boolean now) {
    isWanted = now;
    if (!isWanted && file != null) {
      facts = null;
    }
  }

  /** Whether only a write keeps it from leaving the heap. */
  synchronized boolean awaitsWrite() {
    return !isWanted && !isFree && file == null;
  }

  /** Blocks. */
  void write(Scratch scratch) throws IOException {
    List<?> all = facts;
    if (awaitsWrite()) {
      written(Set.copyOf(referencesOf(all, codec)), scratch.write(onlyNeeded(i -> codec.encode(all.get(i)))));
    }
  }

  /** Keeps the positions, because the object finds its facts by them. */
  private List<byte[]> onlyNeeded(IntFunction<byte[]> facts) {
    BitSet positions;
    synchronized (this) {
      positions = needed;
    }
    return IntStream.range(0, size).mapToObj(i -> positions == null || positions.get(i) ? facts.apply(i) : ERASED)
        .toList();
  }

  /** Replaces its file with one that has only the facts at these positions. Blocks, on the thread of the scratch. */
  void eraseAllBut(BitSet positions, Scratch scratch) throws IOException {
    Scratch.FactFile former;
    synchronized (this) {
      needed = positions;
      former = isFree ? null : file;
    }
    if (former != null) {
      replaceFile(scratch.write(onlyNeeded(former.read()::get)));
    }
  }

  private synchronized void replaceFile(Scratch.FactFile next) {
    if (isFree) {
      next.delete();
    } else {
      file.delete();
      file = next;
    }
  }

  private synchronized void written(Set<String> names, Scratch.FactFile to) {
    references = names;
    file = to;
    want(isWanted);
    if (isFree) {
      file.delete();
    }
  }

  /** Brings the facts into the heap, if they are still wanted. Blocks. */
  void load() throws IOException {
    Scratch.FactFile from = fileToLoad();
    if (from != null) {
      loaded(from.read().stream().map(fact -> fact.length == 0 ? null : codec.decode(fact)).toList());
    }
  }

  private synchronized Scratch.FactFile fileToLoad() {
    return isWanted && facts == null ? file : null;
  }

  private synchronized void loaded(List<?> read) {
    if (isWanted) {
      facts = read;
    }
  }

  synchronized void free() {
    if (!isFree && file != null) {
      file.delete();
    }
    isFree = true;
    want(false);
  }
}

package io.holdfast.journal.files;

import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.system.DurableFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scratch files on a disk. A file of facts has each one after its length; the checksum stays in the heap. */
@ApiStatus.Internal
public final class ScratchDirectory implements Scratch, AutoCloseable {
  static final String CHECKPOINT = "checkpoint";
  private static final Logger log = LoggerFactory.getLogger(ScratchDirectory.class);
  private static final long IDLE_SECONDS = 10;
  private static final String FACTS = "facts";
  private static final Pattern NAME = Pattern.compile("[a-z]+-(\\d{1,18})");
  /** Files are streamed: they are used when the heap is short, which may have no room for one more copy. */
  private static final int BUFFER_BYTES = 32 << 10;

  private final Path directory;
  private final long spillBytes;
  private final DiskRoom room;
  private final Executor thread;
  private final AtomicLong names = new AtomicLong();
  private final AtomicLong factBytes = new AtomicLong();
  private final AtomicLong dataBytes = new AtomicLong();
  private final AtomicLong mostDataBytes = new AtomicLong(); // which the journal still has
  private final List<Written> obsolete = new ArrayList<>(); // guarded by itself; a snapshot may still need them
  private int snapshots; // likewise
  private volatile boolean closed; // written under the lock of this
  private final DiskFaults faults = new DiskFaults(System::nanoTime);
  private final Map<Long, Written> needed = new ConcurrentHashMap<>(); // by number
  private volatile Consumer<IOException> whenLost = why -> { };

  /** @param directory is created for the first file */
  ScratchDirectory(Path directory, long spillBytes, DiskRoom room) {
    this(directory, spillBytes, room, new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), JournalThreads.named("scratch")));
  }

  /** @param thread runs one task at a time, in order */
  public ScratchDirectory(Path directory, long spillBytes, DiskRoom room, Executor thread) {
    this.directory = directory;
    this.spillBytes = spillBytes;
    this.room = room;
    this.thread = thread;
  }

  /** For a tool that restores objects without a host. It has no log for which to leave room. */
  public static ScratchDirectory temporary(Path parent) throws IOException {
    return new ScratchDirectory(Files.createTempDirectory(parent, ".holdfast-scratch-"),
        JournalOptions.DEFAULT_SPILL_BYTES, new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 0), Runnable::run);
  }

  @Override
  public long spillBytes() {
    return spillBytes;
  }

  @Override
  public Executor thread() {
    return thread;
  }

  @Override
  public long factBytes() {
    return factBytes.get();
  }

  @Override
  public void countData(long moreBytes) {
    mostDataBytes.accumulateAndGet(dataBytes.addAndGet(moreBytes), Math::max);
  }

  /** About what a snapshot needs for the data in files of all kinds. */
  public long dataBytes() {
    return dataBytes.get();
  }

  /** About how much of the journal a snapshot would save, because data has left the files since the last one. */
  public long freedBytes() {
    return Math.max(0, mostDataBytes.get() - dataBytes.get());
  }

  /** A snapshot is complete, and still keeps the files that it may have read. */
  public void snapshotIsComplete() {
    mostDataBytes.set(dataBytes.get());
  }

  @Override
  public Path newFile(String kind) throws IOException {
    return path(kind, newNumber());
  }

  private synchronized long newNumber() throws IOException {
    if (closed) {
      throw new IOException("the host is stopping");
    } else if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    return names.incrementAndGet();
  }

  private Path path(String kind, long number) {
    return directory.resolve(kind + "-" + number);
  }

  @Override
  public void takeRoom(long bytes) throws IOException {
    if (!room.forLess()) {
      room.look(); // files may have been deleted since, and nobody else looks while a start reads the journal
    }
    if (!room.forLess()) {
      throw new IOException("the disk is full: " + DiskRoom.megabytes(room.bytes()) + " free");
    }
    room.taken(bytes);
  }

  /** @param task hears of each file that is needed and cannot be read, on any thread */
  public void whenLost(Consumer<IOException> task) {
    whenLost = task;
  }

  @Override
  public void lost(Path file, IOException why) {
    if (!closed && !Thread.currentThread().isInterrupted()) {
      if (faults.scratchLost(file, why)) {
        log.warn("{} cannot be read ({}). The journal has its data; check the disk", file, why.getMessage());
      }
      whenLost.accept(why);
    }
  }

  @Override
  public void forgetLoss(Path file) {
    faults.forgetLoss(file);
  }

  DiskFaults faults() {
    return faults;
  }

  /** Reads all files of facts, and reports those that are damaged. Blocks. */
  public void verify(LongConsumer pace) {
    for (Written file : List.copyOf(needed.values())) {
      try {
        requireIntact(file.file(), CheckpointIndex.checksum(file.file(), () -> { }) == file.sum);
        forgetLoss(file.file()); // a read may have failed only for a moment
        pace.accept(Math.max(BUFFER_BYTES, file.size));
      } catch (IOException e) {
        if (Scratch.isLoss(e)) {
          file.unreadable(e);
        }
      }
    }
  }

  /** The directory of the checkpoint. It is not within this one, which each start empties. */
  public Path checkpoint() {
    return directory.resolveSibling(CHECKPOINT);
  }

  // ---------------------------------------------------------------- files of facts

  @Override
  public FactFile write(List<byte[]> facts) throws IOException {
    return store(facts);
  }

  @Override
  public IndexedFile writeIndexed(List<byte[]> facts) throws IOException {
    int[] offsets = new int[facts.size() + 1];
    int[] sums = new int[facts.size()];
    for (int i = 0; i < sums.length; i++) {
      offsets[i + 1] = offsets[i] + Integer.BYTES + facts.get(i).length;
      sums[i] = (int) checksum(List.of(facts.get(i)));
    }
    return new Indexed(store(facts), offsets, sums);
  }

  private synchronized Written store(List<byte[]> facts) throws IOException {
    int size = Math.toIntExact(facts.stream().mapToLong(fact -> Integer.BYTES + (long) fact.length).sum());
    takeRoom(size);
    Written file = new Written(newNumber(), size, checksum(facts));
    factBytes.addAndGet(size);
    countData(size);
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(
        Files.newOutputStream(path(FACTS, file.number)), BUFFER_BYTES))) {
      for (byte[] fact : facts) {
        out.writeInt(fact.length);
        out.write(fact);
      }
    } catch (IOException | OutOfMemoryError e) {
      file.deleteNow();
      throw e;
    }
    needed.put(file.number, file);
    return file;
  }

  @Override
  public synchronized FactFile takeOver(String name) throws IOException {
    Path kept = checkpoint().resolve(name);
    Written file = new Written(newNumber(), Math.toIntExact(Files.size(kept)), checksumInName(name).orElseThrow());
    DurableFiles.link(file.file(), kept);
    factBytes.addAndGet(file.size);
    countData(file.size);
    needed.put(file.number, file);
    return file;
  }

  /** Of a file of facts in a checkpoint; empty for any other file. */
  static OptionalLong checksumInName(String name) {
    return !name.startsWith(FACTS) ? OptionalLong.empty()
        : OptionalLong.of(Long.parseLong(name.substring(name.lastIndexOf('-') + 1)));
  }

  private static long checksum(List<byte[]> facts) {
    CRC32C sum = new CRC32C();
    ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    for (byte[] fact : facts) {
      sum.update(length.putInt(0, fact.length).array());
      sum.update(fact);
    }
    return sum.getValue();
  }

  private static void requireIntact(Path file, boolean isIntact) throws IOException {
    if (!isIntact) {
      throw new IOException(file + " is damaged");
    }
  }

  /** Deletes no file of facts until the result has run. */
  public Runnable keepForSnapshot() {
    synchronized (obsolete) {
      snapshots++;
    }
    return () -> {
      synchronized (obsolete) {
        snapshots--;
        deleteObsolete();
      }
    };
  }

  private void deleteObsolete() {
    if (snapshots == 0) {
      obsolete.forEach(file -> thread.execute(file::deleteNow));
      obsolete.clear();
    }
  }

  private class Written implements FactFile {
    private final long number;
    private final int size;
    private final long sum;

    Written(long number, int size, long sum) {
      this.number = number;
      this.size = size;
      this.sum = sum;
    }

    IOException unreadable(IOException why) {
      if (needed.containsKey(number)) {
        lost(file(), why);
      }
      return why;
    }

    Path file() {
      return path(FACTS, number);
    }

    @Override
    public long bytes() {
      return size;
    }

    @Override
    public List<byte[]> read() throws IOException {
      try {
        return read(file());
      } catch (IOException e) {
        throw unreadable(e);
      }
    }

    private List<byte[]> read(Path file) throws IOException {
      requireIntact(file, Files.size(file) == size);
      List<byte[]> facts = new ArrayList<>();
      try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file),
          BUFFER_BYTES))) {
        for (int left = size; left >= Integer.BYTES;) {
          int length = in.readInt();
          requireIntact(file, length >= 0 && length <= left - Integer.BYTES);
          byte[] fact = new byte[length];
          in.readFully(fact);
          facts.add(fact);
          left -= Integer.BYTES + length;
        }
      }
      requireIntact(file, checksum(facts) == sum);
      return facts;
    }

    @Override
    public String linkInto(Path checkpoint) throws IOException {
      String name = file().getFileName() + "-" + sum;
      DurableFiles.link(checkpoint.resolve(name), file());
      return name;
    }

    @Override
    public void delete() {
      needed.remove(number);
      synchronized (obsolete) {
        obsolete.add(this);
        deleteObsolete();
      }
    }

    private void deleteNow() {
      forgetLoss(file());
      try {
        Files.deleteIfExists(path(FACTS, number));
        countData(-size);
        factBytes.addAndGet(-size);
      } catch (IOException e) {
        log.warn("a scratch file could not be deleted ({}); the next start tries again", e.toString());
      }
    }
  }

  private final class Indexed extends Written implements IndexedFile {
    private final int[] offsets; // of each fact, and of the end
    private final int[] sums;

    Indexed(Written whole, int[] offsets, int[] sums) {
      super(whole.number, whole.size, whole.sum);
      this.offsets = offsets;
      this.sums = sums;
    }

    @Override
    public int bytes(int position) {
      return offsets[position + 1] - offsets[position];
    }

    @Override
    public List<byte[]> read(int[] positions) throws IOException {
      Path file = file();
      List<byte[]> facts = new ArrayList<>(positions.length);
      try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
        requireIntact(file, in.length() == bytes());
        for (int position : positions) {
          byte[] fact = new byte[bytes(position) - Integer.BYTES];
          in.seek(offsets[position] + Integer.BYTES);
          in.readFully(fact);
          requireIntact(file, (int) checksum(List.of(fact)) == sums[position]);
          facts.add(fact);
        }
      } catch (IOException e) {
        throw unreadable(e);
      }
      return facts;
    }
  }

  // ---------------------------------------------------------------- the whole directory

  /** All files that are made from now on have a higher number. */
  public long latestNumber() {
    return names.get();
  }

  /** The files up to this number, without the files of facts that an object still needs. Blocks. */
  public List<Path> outdated(long upTo) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() && Long.parseLong(name.group(1)) <= upTo
            && !needed.containsKey(Long.valueOf(name.group(1)));
      }).toList();
    } catch (NoSuchFileException none) {
      return List.of();
    }
  }

  /** Deletes what an earlier process has left. Blocks. */
  public void empty() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(directory);
    } catch (NoSuchFileException none) {
      log.trace("{} does not exist", directory, none);
    }
  }

  /** Deletes all files, and makes no more. Blocks. */
  @Override
  public synchronized void close() {
    closed = true;
    try {
      empty();
    } catch (IOException e) {
      log.debug("the next start deletes what is left in {}", directory, e);
    }
  }
}

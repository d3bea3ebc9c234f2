package io.holdfast.journal;

import static io.holdfast.kit.Await.await;

import io.holdfast.journal.MemoryReplica.Diary;
import io.holdfast.journal.format.JournalRecord;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A directory for journals, and those that are open in it. */
abstract class JournalOnDisk {
  @TempDir
  Path directory;

  final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
  final AtomicLong wallClock = new AtomicLong(1_800_000_000_000L);
  private final List<DiskJournal> open = new ArrayList<>();

  @AfterEach
  void close() {
    open.forEach(journal -> await(journal.close(), "the journal to close"));
  }

  final JournalOptions options() {
    return new JournalOptions(directory).setReserveBytes(1_000);
  }

  final DiskJournal open(JournalOptions options) {
    DiskJournal journal = DiskJournal.open(options, new DiskJournal.Surroundings(wallClock::get, room::get,
        Runnable::run, progress -> { }));
    open.add(journal);
    return journal;
  }

  final DiskJournal start(MemoryReplica replica) {
    return start(options(), replica);
  }

  final DiskJournal start(JournalOptions options, MemoryReplica replica) {
    DiskJournal journal = open(options);
    await(journal.start(replica), "the journal to start");
    return journal;
  }

  final void stop(DiskJournal journal) {
    open.remove(journal);
    await(journal.close(), "the journal to close");
  }

  static Future<Void> append(DiskJournal journal, JournalRecord record) {
    return journal.append(record, Runnable::run);
  }

  /** Says so many things in a diary, all at a time. */
  static void fill(DiskJournal journal, MemoryReplica replica, String name, long incarnation, int count) {
    Diary diary = new Diary(Records.made(name, incarnation));
    synchronized (replica) {
      replica.diaries.put(incarnation, diary);
    }
    List<Future<Void>> kept = new ArrayList<>();
    kept.add(append(journal, diary.made));
    for (int i = 1; i <= count; i++) {
      replica.say(diary, i, List.of(name + " " + i));
      kept.add(append(journal, Records.said(name, incarnation, i, name + " " + i)));
    }
    await(Future.all(kept), "all to be kept");
  }

  static List<String> said(String name, int count) {
    return Stream.iterate(1, i -> i + 1).limit(count).map(i -> name + " " + i).toList();
  }

  final List<Path> files(String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof NoSuchFileException) { // the journal has renamed or deleted it meanwhile
        return files(pattern);
      }
      throw e;
    }
  }
}

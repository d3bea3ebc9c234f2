package io.holdfast.journal;

import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Diaries: objects whose state is what was said in them. */
public final class MemoryReplica implements Replica {
  /** One object. */
  public static final class Diary {
    final Made made;
    public final List<String> said = new ArrayList<>();
    long factNumber;
    public String wrong; // a fact that does not follow the one before

    Diary(Made made) {
      this.made = made;
    }
  }

  public final Map<Long, Diary> diaries = new TreeMap<>();
  final List<StoredRecord> others = new CopyOnWriteArrayList<>();
  private final Map<String, FactCodec> schema;
  private int facts;
  volatile long captured; // facts, by all snapshots together
  volatile boolean stalls; // a snapshot that begins now never gets an object
  volatile boolean hasStalled;
  final Promise<Optional<Captured>> stalled = Promise.promise(); // what such a snapshot waits for
  volatile boolean owned; // whether its host decides

  public MemoryReplica() {
    this(Map.of("diary", Records.CODEC));
  }

  MemoryReplica(Map<String, FactCodec> schema) {
    this.schema = schema;
  }

  @Override
  public synchronized void replay(StoredRecord record) {
    if (record instanceof Made made) {
      diaries.putIfAbsent(made.incarnation(), new Diary(made));
    } else if (record instanceof Kept kept) {
      Diary diary = new Diary(kept.made());
      diary.factNumber = kept.factNumber();
      diaries.put(kept.made().incarnation(), diary);
    } else if (record instanceof KeptFacts more) {
      diaries.get(more.incarnation()).said.addAll(Records.texts(more.facts()));
    } else if (record instanceof Turn turn && diaries.containsKey(turn.incarnation())) {
      say(diaries.get(turn.incarnation()), turn.firstNumber(), Records.texts(turn.facts()));
    } else {
      others.add(record);
    }
  }

  /** What an object does that goes on while the journal runs. */
  synchronized void say(Diary diary, long firstNumber, List<String> texts) {
    long number = firstNumber;
    if (number > diary.factNumber + 1) {
      diary.wrong = "fact " + number + " after " + diary.factNumber;
    }
    for (String text : texts) {
      if (number++ > diary.factNumber) {
        diary.said.add(text);
        diary.factNumber = number - 1;
        facts++;
      }
    }
  }

  @Override
  public void own() {
    owned = true;
  }

  @Override
  public synchronized void begin() {
    owned = false;
    diaries.clear();
    others.clear();
    facts = 0;
  }

  @Override
  public Map<String, FactCodec> schema() {
    return schema;
  }

  @Override
  public synchronized long objects() {
    return diaries.size();
  }

  @Override
  public synchronized long facts() {
    return facts;
  }

  @Override
  public List<StoredRecord> sessions() {
    return others.stream().filter(record -> record instanceof JournalRecord.SessionOpened).toList();
  }

  @Override
  public synchronized Capture capture() {
    if (stalls) {
      hasStalled = true;
      return stalled::future;
    }
    Iterator<Diary> all = List.copyOf(diaries.values()).iterator();
    return () -> Future.succeededFuture(all.hasNext() ? Optional.of(captured(all.next())) : Optional.empty());
  }

  private synchronized Captured captured(Diary diary) {
    captured += diary.said.size();
    return new Captured(diary.made, diary.factNumber, List.of(), List.of(), List.of(),
        diary.said.stream().map(Records.Said::new).toArray(), Records.CODEC);
  }
}

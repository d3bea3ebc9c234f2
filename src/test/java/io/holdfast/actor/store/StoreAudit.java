package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.object.quota.QuotaAccount;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@code ActorAudit} that leaders and followers share: the file, the entries, the keys and the totals. */
public final class StoreAudit {
  /** By incarnation, in the heap or on disk. */
  public final Map<Long, FactSheet> actors = new TreeMap<>();
  /** The same as the file has them, which may be outdated, and without their entries and answers. */
  public final Map<Long, FactSheet> inFile = new TreeMap<>();
  private final ActorFile file;
  private final ActorTotals recounted = new ActorTotals();
  private final BacklogIndex backlog = new BacklogIndex();
  private final Set<Space> spaces = new HashSet<>();

  /** Audits the copy that consists of this file and these actors. */
  public StoreAudit(ActorFile file, ActorTotals totals, List<IdleActor> inHeap) {
    this.file = file;
    recounted.adopt(totals.shares().stream().collect(Collectors.toMap(share -> share.account, share -> share.covers)));
    inHeap.forEach(this::auditActor);
    file.forEach(Set.copyOf(actors.keySet()), actor -> {
      auditActor(actor);
      recounted.of(actor.name()).countOnDisk(actor.summary(), 1);
      backlog.add(actor.name(), actor.incarnation(), StoredActor.withoutState(actor.state()));
    });
    agree("the totals", figuresOf(totals), figuresOf(recounted));
    auditFile();
    auditSpaces();
  }

  public static StoreAudit ofFollower(ReplayedActors copy) {
    copy.inHeap(); // packs the actors, which brings the totals up to date
    Map<Long, StoredActor> inHeap = field(copy, "inHeap");
    StoreAudit audit = new StoreAudit(copy.file, copy.totals,
        inHeap.values().stream().map(actor -> new IdleActor(actor.requireWhole(), actor.summary())).toList());
    agree("the backlog", sizesOf(copy.backlog), sizesOf(audit.backlog));
    return audit;
  }

  private void auditActor(IdleActor actor) {
    FactSheet facts = FactSheet.of(EntryFacts.withEntries(actor.state(), file.entries()));
    actors.put(actor.incarnation(), facts);
    ActorData fresh = new ActorData();
    actor.state().encodeAll().forEach(fact -> fresh.apply((ActorFact) FactObject.STORED.facts().decode(fact)));
    ActorData.Summary summary = actor.summary();
    agree("the summary of " + facts.actor, summary, fresh.summary(0));
    agree("the due time of " + facts.actor, summary.dueMs(Long.MAX_VALUE), facts.dueMs());
    agree("the listing of " + facts.actor, summary.bytes() > 0, facts.isListed());
    recounted.add(facts.actor, ActorData.Summary.NOTHING, summary);
    for (ActorFact.EntriesCounted counted : fresh.entries().values()) {
      List<Long> versions = auditKeys(new Space(actor.incarnation(), counted.space()));
      agree("the count of entries of " + facts.actor, counted.size(), (long) versions.size());
      if (summary.entriesVersion() != ActorData.Summary.MIXED) {
        agree("the version of the entries of " + facts.actor, Set.of(summary.entriesVersion()), Set.copyOf(versions));
      }
    }
    for (ActorFact.AnswersCounted counted : fresh.answers().generations()) {
      List<Long> expiries = auditKeys(KeptAnswers.spaceOf(actor.incarnation(), counted.generation()));
      agree("the last expiry of " + counted, counted.lastMs(), expiries.stream().reduce(counted.lastMs(), Math::max));
    }
    if (summary.hasMessages()) {
      spaces.add(new Space(actor.incarnation(), -1)); // of MessageBodies
    }
  }

  /** A lookup passes a filter, and must find what a scan finds. Returns the version or the expiry of each key. */
  private List<Long> auditKeys(Space space) {
    spaces.add(space);
    List<Map.Entry<byte[], byte[]>> rows = scan(space);
    agree("the keys that lookups find in " + space, rows.stream().filter(row ->
        Arrays.equals(file.entries().findNow(space, row.getKey()), row.getValue())).count(), (long) rows.size());
    return rows.stream().map(row -> EntryBytes.versionOf(row.getValue())).toList();
  }

  private List<Map.Entry<byte[], byte[]>> scan(Space space) {
    return file.entries().scanNow(space, new EntryScan.Asked(KeyRange.ALL, false, 1 << 20, 1 << 30)).entries();
  }

  /** What was deleted, delivered or has expired must leave the store. */
  private void auditSpaces() {
    Set<Space> stored = new TreeSet<>();
    EntryStore.Unwritten unwritten = file.entries().unwritten();
    stored.addAll(unwritten.fresh().keySet());
    unwritten.gathered().forEach(page -> page.all().forEach(changes -> stored.add(changes.getKey())));
    unwritten.gathered().forEach(GatheredPage::release);
    for (byte[] key : this.<byte[], byte[]>read("entries").keySet()) {
      byte[] rest = Arrays.copyOfRange(key, EntryBytes.lengthOfNumber(key), key.length);
      stored.add(new Space(EntryBytes.numberIn(key), EntryBytes.numberIn(rest)));
    }
    stored.removeIf(space -> spaces.contains(space) || file.entries().forgotten().contains(space)
        || scan(space).isEmpty());
    agree("the entries that belong to no actor", stored, Set.of());
  }

  private void auditFile() {
    Map<String, Long> names = new HashMap<>();
    Map<String, Long> senders = new HashMap<>();
    Set<String> timers = new HashSet<>();
    this.<Long, byte[]>read("actors").forEach((incarnation, bytes) -> {
      FactSheet facts = FactSheet.of(IdleActor.decode(bytes).state());
      inFile.put(incarnation, facts);
      String key = facts.actor + '\0' + Long.toString(incarnation, Character.MAX_RADIX);
      names.put(key, facts.isListed() || facts.parts.isEmpty() ? incarnation : -incarnation);
      if (facts.all(ActorFact.MessageSent.class).count() + facts.all(ActorFact.MessageFailed.class).count() > 0) {
        senders.put(key, incarnation);
      }
      if (facts.dueMs() != ActorData.NEVER) {
        timers.add(HexFormat.of().toHexDigits(facts.dueMs() ^ Long.MIN_VALUE) + key);
      }
    });
    agree("the names on disk", read("names"), names);
    agree("the senders on disk", read("senders"), senders);
    agree("the timers on disk", read("reminders").keySet(), timers);
  }

  /** By name, because the class of the maps has another package in the jar. */
  private <K, V> Map<K, V> read(String map) {
    return file.isUsed() ? file.read(open -> new LinkedHashMap<>(StoreAudit.<Map<K, V>>field(open, map))) : Map.of();
  }

  private static Map<String, Object> figuresOf(ActorTotals totals) {
    Map<String, Object> figures = new TreeMap<>(Map.of("size", totals.size()));
    totals.byType.forEach((type, counts) -> {
      Stream.of("actors", "hidden", "onDisk", "hiddenOnDisk", "kept")
          .forEach(name -> figures.put(type + " " + name, StoreAudit.<Number>field(counts, name).longValue()));
      Stream.of("states", "withEntries").forEach(name -> figures.put(type + " " + name, field(counts.versions, name)));
    });
    totals.shares().forEach(share -> figures.put(share.account.use().quota(), usedBy(share)));
    figures.values().removeAll(List.of(0L, Map.of()));
    return figures;
  }

  public static QuotaAccount.Used usedBy(ActorTotals.Share share) {
    return new QuotaAccount.Used(StoreAudit.<Integer>field(share, "objects"), 0, field(share, "bytes"));
  }

  private static Map<Object, Long> sizesOf(BacklogIndex backlog) {
    Map<Object, BacklogRows> lines = field(backlog, "lines");
    return lines.keySet().stream().collect(Collectors.toMap(line -> line, line -> lines.get(line).size()));
  }

  /** Throws an {@link AssertionError} unless the two are equal. Of two maps, it names only the first difference. */
  public static void agree(String what, Object derived, Object ofFacts) {
    if (Objects.equals(derived, ofFacts)) {
      return;
    } else if (derived instanceof Map<?, ?> one && ofFacts instanceof Map<?, ?> other) {
      Stream.concat(one.keySet().stream(), other.keySet().stream())
          .forEach(key -> agree(what + ", " + key, one.get(key), other.get(key)));
    }
    throw new AssertionError((what + ": the host has " + derived + ", but the facts give " + ofFacts)
        .replaceAll("\\p{Cntrl}", "·"));
  }

  /** Reads a private field, so that the product needs no method that only the audit would call. */
  @SuppressWarnings("unchecked")
  public static <T> T field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return (T) field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(owner.getClass() + " has no field " + name + " any more; update the audit", e);
    }
  }
}

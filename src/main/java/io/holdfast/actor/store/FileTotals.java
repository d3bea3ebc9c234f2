package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorTotals.Share;
import io.holdfast.model.call.ActorNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;

/**
 * What the actors in an {@link ActorFile} add up to, so that a start need not read them. The sums are stored in the
 * file, and committed with the actors, so they are right in each version of it. For the file's writer only.
 */
final class FileTotals {
  private static final long KEY = 0;

  /** Actors that count alike. */
  record Cohort(String type, long version, long entriesVersion, boolean isListed, boolean isHidden) {
    static Cohort of(String name, Summary actor) {
      return new Cohort(ActorNames.type(name), actor.version(), actor.entriesVersion(), actor.bytes() > 0,
          actor.isHidden());
    }
  }

  /** The example is the name of one of the actors, or empty. */
  record CohortSum(long actors, long failed, String example) {
    static final CohortSum NONE = new CohortSum(0, 0, "");
  }

  private record QuotaSum(int objects, long bytes) {
    static final QuotaSum NONE = new QuotaSum(0, 0);
  }

  /** See {@link ReplayedActors#highestNumber}. Like the next, it does not fall when an actor is removed. */
  long highestNumber;
  long latestEarliestMs = Long.MIN_VALUE;
  private final MVMap<Long, byte[]> stored;
  private final MVMap<Long, byte[]> actors;
  private final Map<Cohort, CohortSum> cohorts = new HashMap<>();
  private final Map<String, QuotaSum> quotas = new HashMap<>(); // by their names, which say what they cover
  private List<Share> followed = List.of();
  private boolean hasChanged;

  FileTotals(MVMap<Long, byte[]> stored, MVMap<Long, byte[]> actors) throws IOException {
    this.stored = stored;
    this.actors = actors;
    byte[] bytes = stored.get(KEY);
    if (bytes != null) {
      read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }
  }

  /** Comes before actors are written. A quota that is new to a file with actors gets its sum at the next start. */
  void follow(List<Share> shares) {
    Map<String, Share> byName = new HashMap<>();
    shares.forEach(share -> byName.put(share.account.name(), share));
    hasChanged |= quotas.keySet().retainAll(byName.keySet());
    if (actors.isEmpty()) {
      byName.keySet().forEach(name -> quotas.put(name, QuotaSum.NONE));
    }
    followed = quotas.keySet().stream().map(byName::get).toList();
  }

  /** Takes an actor as the file had it and as it has it now. Each may be null. */
  void change(String name, Summary before, IdleActor after) {
    hasChanged = true;
    if (before != null) {
      count(name, before, -1);
    }
    if (after != null) {
      count(name, after.summary(), 1);
      highestNumber = Math.max(highestNumber, StateNumbers.bound(after.incarnation(), after.state().factNumber()));
      latestEarliestMs = Math.max(latestEarliestMs, after.summary().earliestMs());
    }
  }

  private void count(String name, Summary actor, int sign) {
    cohorts.compute(Cohort.of(name, actor), (cohort, known) -> {
      CohortSum sum = known == null ? CohortSum.NONE : known;
      String example = sign > 0 && sum.example.isEmpty() ? name : sum.example.equals(name) ? "" : sum.example;
      return sum.actors + sign == 0 ? null
          : new CohortSum(sum.actors + sign, sum.failed + sign * actor.failed(), example);
    });
    countIn(followed, name, actor, sign);
  }

  private void countIn(List<Share> shares, String name, Summary actor, int sign) {
    for (Share share : shares) {
      if (share.covers.test(name)) {
        quotas.computeIfPresent(share.account.name(), (quota, sum) ->
            new QuotaSum(sum.objects + sign * Long.signum(actor.bytes()), sum.bytes + sign * actor.allBytes()));
      }
    }
  }

  /** Counts all actors as being on disk. Reads them only if one of the quotas is new to the file. */
  void addTo(ActorTotals totals) {
    List<Share> uncounted = totals.shares().stream()
        .filter(share -> quotas.putIfAbsent(share.account.name(), QuotaSum.NONE) == null).toList();
    if (!uncounted.isEmpty()) {
      hasChanged = true;
      for (Cursor<Long, byte[]> all = actors.cursor(null); all.hasNext();) {
        long incarnation = all.next();
        IdleActor.Head actor = IdleActor.decodeHead(all.getValue(), incarnation);
        countIn(uncounted, actor.name(), actor.summary(), 1);
      }
    }
    for (Share share : totals.shares()) {
      QuotaSum sum = quotas.get(share.account.name());
      share.add(sum.objects, sum.bytes);
    }
    cohorts.forEach(totals::addOnDisk);
  }

  /** Comes before each commit. */
  void save() {
    if (hasChanged) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try {
        write(new DataOutputStream(bytes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      stored.put(KEY, bytes.toByteArray());
      hasChanged = false;
    }
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeLong(highestNumber);
    out.writeLong(latestEarliestMs);
    out.writeInt(cohorts.size());
    for (Map.Entry<Cohort, CohortSum> each : cohorts.entrySet()) {
      out.writeUTF(each.getKey().type);
      out.writeLong(each.getKey().version);
      out.writeLong(each.getKey().entriesVersion);
      out.writeBoolean(each.getKey().isListed);
      out.writeBoolean(each.getKey().isHidden);
      out.writeLong(each.getValue().actors);
      out.writeLong(each.getValue().failed);
      out.writeUTF(each.getValue().example);
    }
    out.writeInt(quotas.size());
    for (Map.Entry<String, QuotaSum> each : quotas.entrySet()) {
      out.writeUTF(each.getKey());
      out.writeInt(each.getValue().objects);
      out.writeLong(each.getValue().bytes);
    }
  }

  private void read(DataInputStream in) throws IOException {
    highestNumber = in.readLong();
    latestEarliestMs = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      cohorts.put(new Cohort(in.readUTF(), in.readLong(), in.readLong(), in.readBoolean(), in.readBoolean()),
          new CohortSum(in.readLong(), in.readLong(), in.readUTF()));
    }
    for (int left = in.readInt(); left > 0; left--) {
      quotas.put(in.readUTF(), new QuotaSum(in.readInt(), in.readLong()));
    }
  }
}

package io.holdfast.types;

import io.holdfast.types.ScheduleFact.Began;
import io.holdfast.types.ScheduleFact.Connected;
import io.holdfast.types.ScheduleFact.Counted;
import io.holdfast.types.ScheduleFact.Ended;
import io.holdfast.types.ScheduleFact.Planned;
import io.holdfast.types.ScheduleFact.Progress;
import io.holdfast.types.ScheduleFact.Removed;
import io.holdfast.types.ScheduleFact.Running;
import io.holdfast.types.ScheduleFact.Skipped;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state of a schedule. Only facts change it. */
final class ScheduleState {
  private static final long NEVER = ScheduleFact.NEVER;

  /** @param progress what has changed since it was planned */
  record Job(Planned plan, Progress progress) {
    boolean waits() {
      return progress.running() == 0 && progress.nextMs() != NEVER;
    }
  }

  private final UndoLog undos;
  final NavigableMap<String, Job> jobs = new TreeMap<>(); // by name
  final TreeSet<Job> waiting = new TreeSet<>(Comparator.<Job>comparingLong(job -> job.progress().nextMs())
      .thenComparing(job -> job.plan().name())); // the next one first
  final NavigableMap<Long, Running> running = new TreeMap<>(); // by number
  private long calls;
  private String session = "";

  ScheduleState(UndoLog undos) {
    this.undos = undos;
  }

  /** The number of calls so far. */
  long calls() {
    return calls;
  }

  /** Empty before the first call. */
  String session() {
    return session;
  }

  // ---------------------------------------------------------------- change

  void apply(ScheduleFact fact) {
    if (fact instanceof Planned plan) {
      put(new Job(plan, new Progress(plan.name(), plan.firstMs(), 0, 0, NEVER, Optional.empty())));
    } else if (fact instanceof Removed removed) {
      remove(removed.name());
    } else if (fact instanceof Began began) {
      begin(jobs.get(began.name()), began);
    } else if (fact instanceof Skipped skipped) {
      Job job = jobs.get(skipped.name());
      Progress before = job.progress();
      put(new Job(job.plan(), new Progress(skipped.name(), skipped.nextMs(), 0, before.runs(), before.lastMs(),
          before.error())));
    } else if (fact instanceof Ended ended) {
      end(undos.remove(running, ended.number()), ended.error());
    } else if (fact instanceof Connected connected) {
      String before = session;
      undos.add(() -> session = before);
      session = connected.session();
    } else if (fact instanceof Counted counted) {
      count(counted.calls());
    } else if (fact instanceof Progress progress) {
      put(new Job(jobs.get(progress.name()).plan(), progress));
    } else if (fact instanceof Running one) {
      undos.put(running, one.number(), one);
    }
  }

  private void begin(Job job, Began began) {
    count(began.number());
    undos.put(running, began.number(), new Running(began.number(), began.name(), job.plan().call()));
    put(new Job(job.plan(), new Progress(began.name(), began.nextMs(), began.number(), job.progress().runs() + 1,
        job.progress().nextMs(), Optional.empty())));
  }

  private void end(Running call, Optional<String> error) {
    Job job = jobs.get(call.name());
    if (job == null || job.progress().running() != call.number()) {
      return; // it was removed or planned anew meanwhile
    }
    Progress before = job.progress();
    if (error.isEmpty() && job.plan().isOnce()) {
      remove(call.name());
    } else {
      put(new Job(job.plan(), new Progress(call.name(), before.nextMs(), 0, before.runs(), before.lastMs(), error)));
    }
  }

  private void put(Job job) {
    remove(job.plan().name());
    undos.put(jobs, job.plan().name(), job);
    if (job.waits()) {
      undos.add(waiting, job);
    }
  }

  private void remove(String name) {
    Job before = undos.remove(jobs, name);
    if (before != null && before.waits()) {
      undos.remove(waiting, before);
    }
  }

  private void count(long now) {
    long before = calls;
    undos.add(() -> calls = before);
    calls = now;
  }

  // ---------------------------------------------------------------- the whole

  Stream<ScheduleFact> snapshot() {
    return Stream.of(Stream.of(new Counted(calls), new Connected(session)), running.values().stream(),
        jobs.values().stream().flatMap(job -> Stream.of(job.plan(), job.progress())))
        .flatMap(part -> part);
  }
}

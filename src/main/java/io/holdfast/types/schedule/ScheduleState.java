package io.holdfast.types.schedule;

import io.holdfast.types.schedule.ScheduleFact.Began;
import io.holdfast.types.schedule.ScheduleFact.BothDays;
import io.holdfast.types.schedule.ScheduleFact.Connected;
import io.holdfast.types.schedule.ScheduleFact.Counted;
import io.holdfast.types.schedule.ScheduleFact.Ended;
import io.holdfast.types.schedule.ScheduleFact.Paused;
import io.holdfast.types.schedule.ScheduleFact.Planned;
import io.holdfast.types.schedule.ScheduleFact.Progress;
import io.holdfast.types.schedule.ScheduleFact.Removed;
import io.holdfast.types.schedule.ScheduleFact.Resumed;
import io.holdfast.types.schedule.ScheduleFact.Running;
import io.holdfast.types.schedule.ScheduleFact.Skipped;
import io.holdfast.types.schedule.ScheduleFact.Terms;
import io.holdfast.types.state.UndoLog;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state of a schedule. Only facts change it. */
final class ScheduleState {
  private static final long NEVER = ScheduleFact.NEVER;

  /** @param progress what has changed since it was planned */
  record Job(Planned plan, Terms terms, Progress progress) {
    String name() {
      return plan.name();
    }

    Job with(Progress now) {
      return new Job(plan, terms, now);
    }
  }

  private final UndoLog undos;
  final NavigableMap<String, Job> jobs = new TreeMap<>(); // by name
  final ScheduleOrder order; // of those that will run again, and neither run now nor are paused
  final NavigableMap<Long, Running> running = new TreeMap<>(); // by number
  final Set<String> paused = new TreeSet<>();
  final Set<String> bothDays = new TreeSet<>();
  /** How many calls each name has without an answer. More than one only in the journals of earlier versions. */
  private final Map<String, Integer> busy = new HashMap<>();
  private long calls;
  private String session = "";

  ScheduleState(UndoLog undos) {
    this.undos = undos;
    order = new ScheduleOrder(undos);
  }

  /** The number of calls so far. */
  long calls() {
    return calls;
  }

  /** Empty before the first call. */
  String session() {
    return session;
  }

  /** Whether a call of this job has no answer yet, or one of an earlier job with its name. */
  boolean runs(String name) {
    return busy.containsKey(name);
  }

  // ---------------------------------------------------------------- change

  void apply(ScheduleFact fact) {
    if (fact instanceof Planned plan) {
      undos.remove(bothDays, plan.name());
      put(new Job(plan, Terms.usual(plan.name()),
          new Progress(plan.name(), plan.firstMs(), 0, 0, NEVER, Optional.empty())));
    } else if (fact instanceof Terms terms) {
      Job job = jobs.get(terms.name());
      put(new Job(job.plan(), terms, job.progress()));
    } else if (fact instanceof BothDays both) {
      undos.add(bothDays, both.name());
    } else if (fact instanceof Removed removed) {
      remove(removed.name());
    } else if (fact instanceof Paused pause) {
      undos.add(paused, pause.name());
      review(pause.name());
    } else if (fact instanceof Resumed resumed) {
      undos.remove(paused, resumed.name());
      review(resumed.name());
    } else if (fact instanceof Began began) {
      begin(jobs.get(began.name()), began);
    } else if (fact instanceof Skipped skipped) {
      Job job = jobs.get(skipped.name());
      Progress before = job.progress();
      put(job.with(new Progress(skipped.name(), skipped.nextMs(), before.running(), before.runs(), before.lastMs(),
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
      put(jobs.get(progress.name()).with(progress));
    } else if (fact instanceof Running one) {
      run(one);
    }
  }

  private void begin(Job job, Began began) {
    count(began.number());
    run(new Running(began.number(), began.name(), job.plan().call()));
    Progress before = job.progress();
    put(job.with(new Progress(began.name(), began.nextMs(), began.number(), before.runs() + 1, before.nextMs(),
        before.error())));
  }

  private void run(Running call) {
    undos.put(running, call.number(), call);
    undos.put(busy, call.name(), busy.getOrDefault(call.name(), 0) + 1);
    order.count(call.call(), 1);
  }

  private void end(Running call, Optional<String> error) {
    order.count(call.call(), -1);
    int left = undos.remove(busy, call.name()) - 1;
    if (left > 0) {
      undos.put(busy, call.name(), left);
    }
    Job job = jobs.get(call.name());
    if (job == null || job.progress().running() != call.number()) { // it was removed or planned anew meanwhile
      review(call.name());
    } else if (error.isEmpty() && job.plan().isOnce()) {
      remove(call.name());
    } else {
      Progress before = job.progress();
      put(job.with(new Progress(call.name(), before.nextMs(), 0, before.runs(), before.lastMs(), error)));
    }
  }

  /** Whether the job waits may have changed. */
  private void review(String name) {
    Job job = jobs.get(name);
    if (job != null) {
      put(job);
    }
  }

  private void put(Job job) {
    Job before = jobs.get(job.name());
    if (before != null) {
      order.remove(before);
    }
    undos.put(jobs, job.name(), job);
    if (job.progress().nextMs() != NEVER && !runs(job.name()) && !paused.contains(job.name())) {
      order.add(job);
    }
  }

  private void remove(String name) {
    order.remove(undos.remove(jobs, name));
    undos.remove(paused, name);
    undos.remove(bothDays, name);
  }

  private void count(long now) {
    long before = calls;
    undos.add(() -> calls = before);
    calls = now;
  }

  // ---------------------------------------------------------------- the whole

  Stream<ScheduleFact> snapshot() {
    return Stream.of(Stream.of(new Counted(calls), new Connected(session)), running.values().stream(),
        jobs.values().stream().flatMap(job -> job.terms().isUsual() ? Stream.of(job.plan(), job.progress())
            : Stream.of(job.plan(), job.terms(), job.progress())),
        paused.stream().map(Paused::new), bothDays.stream().map(BothDays::new))
        .flatMap(part -> part);
  }
}

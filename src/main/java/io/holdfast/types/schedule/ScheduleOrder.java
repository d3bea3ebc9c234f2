package io.holdfast.types.schedule;

import io.holdfast.model.ObjectCall;
import io.holdfast.types.schedule.ScheduleState.Job;
import io.holdfast.types.state.UndoLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Which of the waiting jobs of a schedule runs next. Jobs that call the same operation of the same object form a lane.
 * Each lane has only so many calls without an answer, so a target that does not answer holds up only its own jobs.
 */
final class ScheduleOrder {
  static final int MOST_CALLS_OF_LANE = 100;
  /** With so many calls without an answer, only lanes that have none may make one. */
  static final int CROWDED = 2 * MOST_CALLS_OF_LANE;
  /** Each call names those that are open, see {@link io.holdfast.model.Caller#MOST_OPEN}. */
  static final int MOST_CALLS = 1_000;
  private static final Comparator<Job> BY_TIME = Comparator.<Job>comparingLong(job -> job.progress().nextMs())
      .thenComparing(Job::name);

  private record CallKind(String object, String op) {
  }

  private static final class JobLane {
    final TreeSet<Job> jobs = new TreeSet<>(BY_TIME);
    int calls;

    boolean isReady() {
      return !jobs.isEmpty() && calls < MOST_CALLS_OF_LANE;
    }
  }

  private final UndoLog undos;
  private final TreeSet<Job> all = new TreeSet<>(BY_TIME);
  private final Map<CallKind, JobLane> lanes = new HashMap<>();
  private final TreeSet<JobLane> ready = new TreeSet<>(Comparator.comparing(lane -> lane.jobs.first(), BY_TIME));
  private int calls;

  ScheduleOrder(UndoLog undos) {
    this.undos = undos;
  }

  /** The earliest job that may make its call, whether it is due or not; null if there is none. */
  Job next() {
    if (calls < MOST_CALLS) {
      for (JobLane lane : ready) {
        if (calls < CROWDED || lane.calls == 0) {
          return lane.jobs.first();
        }
      }
    }
    return null;
  }

  /** The earliest first. */
  Stream<Job> waiting() {
    return all.stream();
  }

  void add(Job job) {
    if (all.add(job)) {
      change(job.plan().call(), lane -> lane.jobs.add(job));
      undos.add(() -> remove(job));
    }
  }

  /** Does nothing if the job does not wait. */
  void remove(Job job) {
    if (all.remove(job)) {
      change(job.plan().call(), lane -> lane.jobs.remove(job));
      undos.add(() -> add(job));
    }
  }

  /** @param more 1 for a call that is made, -1 for one that is answered */
  void count(ObjectCall call, int more) {
    calls += more;
    change(call, lane -> lane.calls += more);
    undos.add(() -> count(call, -more));
  }

  private void change(ObjectCall call, Consumer<JobLane> change) {
    CallKind kind = new CallKind(call.object(), call.op());
    JobLane lane = lanes.computeIfAbsent(kind, first -> new JobLane());
    if (lane.isReady()) {
      ready.remove(lane);
    }
    change.accept(lane);
    if (lane.isReady()) {
      ready.add(lane);
    } else if (lane.jobs.isEmpty() && lane.calls == 0) {
      lanes.remove(kind);
    }
  }
}

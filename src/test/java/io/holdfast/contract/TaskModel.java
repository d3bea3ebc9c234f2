package io.holdfast.contract;

import java.util.ArrayList;
import java.util.List;

/** The rules of docs/requests-and-tasks.md, for one actor whose tasks have three attempts and never lack a place. */
final class TaskModel {
  private static final int ATTEMPTS = 3;

  enum Stage { RUNNING, PAUSING, FAILED, ENDED }

  final class Job {
    final String label = "task " + jobs.size() + ".";
    /** The number of each attempt so far. */
    final List<Integer> attempts = new ArrayList<>();
    Stage stage;
    private final List<String> runs;
    private final boolean hasOrElse;
    private String name;
    private boolean isDropped;
    private int failures;

    private Job(List<String> runs, String name, boolean hasOrElse) {
      this.runs = runs;
      this.name = name;
      this.hasOrElse = hasOrElse;
    }

    void attempt() {
      String run = runs.get(Math.min(attempts.size(), runs.size() - 1));
      attempts.add(failures + 1);
      stage = Stage.RUNNING;
      switch (run) {
        case "return" -> end("then");
        case "fail" -> fail("Failed", this::attempt);
        case "retry_after" -> fail("Failed", () -> stage = Stage.PAUSING);
        case "give_up" -> giveUp("Failed");
        default -> { }
      }
    }

    void timeOut() {
      fail("Unknown", this::attempt);
    }

    /** Only the attempt that runs counts, here and in {@link #report}. */
    void finish(int attempt) {
      if (isCurrent(attempt)) {
        end("then");
      }
    }

    void report(int attempt) {
      if (isCurrent(attempt)) {
        note("report");
      }
    }

    boolean isCurrent(int attempt) {
      return stage == Stage.RUNNING && attempt == attempts.size() - 1;
    }

    void retry() {
      failures = stage == Stage.FAILED ? 0 : failures;
      if (stage != Stage.RUNNING) {
        attempt();
      }
    }

    void discard() {
      if (stage != Stage.FAILED && hasOrElse) {
        note("or_else Unknown");
      }
      stage = Stage.ENDED;
    }

    private void fail(String code, Runnable next) {
      if (++failures < ATTEMPTS) {
        next.run();
      } else {
        giveUp(code);
      }
    }

    private void giveUp(String code) {
      if (hasOrElse) {
        end("or_else " + code);
      } else {
        stage = Stage.FAILED;
      }
    }

    private void end(String outcome) {
      stage = Stage.ENDED;
      note(outcome);
    }

    private void note(String what) {
      if (!isDropped) {
        notes.add(label + " " + what);
      }
    }

    private void drop() {
      isDropped = true;
    }

    private void cancel() {
      drop();
      name = null;
      stage = stage == Stage.FAILED ? Stage.FAILED : Stage.ENDED;
    }
  }

  final List<Job> jobs = new ArrayList<>();
  /** The outcomes and reports that have reached the actor since its last deletion. */
  final List<String> notes = new ArrayList<>();

  Job start(List<String> runs, String name, boolean hasOrElse) {
    jobs.stream().filter(earlier -> name.equals(earlier.name) && !earlier.isDropped).forEach(Job::cancel);
    Job job = new Job(runs, name, hasOrElse);
    jobs.add(job);
    job.attempt();
    return job;
  }

  void cancel(String name) {
    jobs.stream().filter(job -> name.equals(job.name)).forEach(Job::cancel);
  }

  void delete() {
    notes.clear();
    jobs.forEach(Job::drop);
  }

  List<Job> in(Stage... stages) {
    return jobs.stream().filter(job -> List.of(stages).contains(job.stage)).toList();
  }
}

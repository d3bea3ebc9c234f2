package io.holdfast.contract;

import static io.holdfast.contract.PuppetActor.list;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.contract.TaskModel.Job;
import io.holdfast.contract.TaskModel.Stage;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Draws what happens to the tasks of an actor, and compares both kits with {@link TaskModel} after every step. */
@LongTest
@Tag("lane:clients") @Tag("clients/python")
class TasksRandomTest {
  private static final String ACTOR = "puppet/a";
  private static final int SEQUENCES = 30;
  private static final int STEPS = 60;
  private static final int PLACES = 2;
  private static final long TIMEOUT_MS = 3_600_000;
  private static final List<String> KINDS = List.of("start", "start", "start", "start", "finish", "report", "time out",
      "cancel", "delete", "retry", "retry", "discard", "restart");
  private static final List<String> RUNS = List.of("hang", "hang", "fail", "fail", "retry_after", "give_up", "return");

  private final Set<Integer> finished = new HashSet<>();
  private TaskModel model;
  private ActorTarget target;
  private Random random;

  @Test
  void theJavaKitFollowsTheModel() {
    play(() -> new JavaKitTarget(ACTOR));
  }

  @ReleaseTest
  @Test
  void thePythonKitFollowsTheModel() {
    PuppetProcess process = new PuppetProcess(PythonScript.assumeForClient());
    try {
      play(() -> new PythonKitTarget(ACTOR, process));
    } finally {
      process.kill();
    }
  }

  private void play(Supplier<ActorTarget> opener) {
    for (int seed = 0; seed < SEQUENCES; seed++) {
      random = Seeds.random(seed);
      model = new TaskModel();
      finished.clear();
      List<String> steps = new ArrayList<>();
      try (ActorTarget opened = opener.get()) {
        target = opened;
        while (steps.size() < STEPS) {
          steps.add(any(KINDS));
          take(steps.get(steps.size() - 1));
          target.advance(2_000); // short pauses end, and tasks that run are listed
          compare();
        }
      } catch (AssertionError e) {
        throw new AssertionError("seed " + Seeds.of(seed) + ", after " + steps + ": " + e.getMessage(), e);
      }
    }
  }

  private void take(String kind) {
    String name = "n" + random.nextInt(3); // a start with the name of an earlier task replaces it
    boolean hasPlace = model.in(Stage.RUNNING).size() < PLACES;
    switch (kind) {
      case "start" -> {
        if (hasPlace) {
          start(name);
        }
      }
      case "cancel" -> {
        model.cancel(name);
        run("cancel_task", name);
      }
      case "delete" -> {
        model.delete();
        run("delete");
      }
      case "time out" -> {
        model.in(Stage.RUNNING).forEach(Job::timeOut);
        target.advance(TIMEOUT_MS);
      }
      case "restart" -> {
        model.in(Stage.RUNNING).forEach(Job::attempt);
        target.restart(1);
      }
      case "finish", "report" -> letAnAttempt(kind);
      default -> repair(kind.equals("retry") && hasPlace);
    }
  }

  private void start(String name) {
    List<String> runs = Stream.generate(() -> any(RUNS)).limit(6).toList();
    boolean hasOrElse = random.nextBoolean();
    String label = model.start(runs, name, hasOrElse).label;
    Map<String, Object> options = new HashMap<>(Map.of("name", name, "then", List.of(List.of("note", label))));
    if (hasOrElse) {
      options.put("or_else", options.get("then"));
    }
    long pauseMs = 2 * STEPS * TIMEOUT_MS; // of retry_after: only an operator ends it
    run("task", "quick", runs.stream().map(run -> List.of(run, pauseMs, label)).toList(), options);
  }

  /** Takes one of the latest attempts, which may be over. */
  private void letAnAttempt(String kind) {
    List<Object> ids = target.attempts().stream().map(each -> list(each).get(0)).toList();
    int index = ids.size() - 1 - random.nextInt(3);
    if (index < 0) {
      return;
    }
    Job job = model.jobs.get(ids.stream().distinct().toList().indexOf(ids.get(index)));
    int attempt = (int) ids.stream().limit(index).filter(ids.get(index)::equals).count();
    if (kind.equals("report")) {
      job.report(attempt);
      target.report(index, List.of(List.of("note", "report"), List.of("note", job.label)));
    } else if (finished.add(index)) {
      job.finish(attempt);
      target.finish(index, 1);
    }
  }

  private void repair(boolean retries) {
    List<Job> listed = target.failed().stream().map(this::jobOf).toList();
    if (listed.isEmpty()) {
      return;
    }
    Job job = any(listed);
    if (retries) {
      job.retry();
      target.retry(listed.indexOf(job));
    } else {
      job.discard();
      target.discard(listed.indexOf(job));
    }
  }

  private void compare() {
    Map<Object, List<String>> attempts = target.attempts().stream().map(PuppetActor::list)
        .collect(Collectors.groupingBy(each -> each.get(0), LinkedHashMap::new,
            Collectors.mapping(each -> each.get(1) + " " + each.get(2), Collectors.toList())));
    assertThat(List.copyOf(attempts.values())).as("the attempts of each id, and whether they are cancelled")
        .isEqualTo(model.jobs.stream().map(job -> IntStream.range(0, job.attempts.size())
            .mapToObj(i -> job.attempts.get(i) + " " + !job.isCurrent(i)).toList()).toList());

    List<Object> notes = list(run("notes")); // each outcome or report, and then the label of its task
    assertThat(IntStream.range(0, notes.size() / 2)
        .mapToObj(i -> notes.get(2 * i + 1) + " " + notes.get(2 * i).toString().replaceFirst("(:| \\d).*", "")))
        .as("outcomes and reports").containsExactlyInAnyOrderElementsOf(model.notes);

    assertThat(target.failed().stream().map(each -> jobOf(each).label + ((Map<?, ?>) each).get("waits")))
        .as("what is listed, and whether it waits")
        .containsExactlyInAnyOrderElementsOf(model.in(Stage.RUNNING, Stage.PAUSING, Stage.FAILED).stream()
            .map(job -> job.label + (job.stage != Stage.FAILED)).toList());
  }

  private Job jobOf(Object listed) {
    String arguments = ((Map<?, ?>) listed).get("args").toString();
    return model.jobs.stream().filter(job -> arguments.contains(job.label)).findAny().orElseThrow();
  }

  private Object run(Object... action) {
    return target.call(ACTOR, "run", List.of(List.of(action)));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}

package io.holdfast.testing;

import io.holdfast.system.LibraryVersions;
import io.holdfast.testing.Comparison.Seen;
import io.holdfast.testing.DurableKit.Deployment;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks some scripts in the test's JVM, and then those that have passed in one new JVM. */
final class RestoreCheck {
  private static final Logger log = LoggerFactory.getLogger(DurableKit.class);

  private record Job(Deployment deployment, List<Seen> seen) implements Serializable {
  }

  private record Report(List<String> failures, Set<String> warnings) implements Serializable {
    Report() {
      this(new ArrayList<>(), new LinkedHashSet<>());
    }

    /** Returns the failure, or null. */
    KitFailure add(Comparison comparison, Runnable run) {
      try {
        run.run();
        return null;
      } catch (KitFailure failure) {
        failures.add(comparison.explain(failure));
        return failure;
      } finally {
        warnings.addAll(comparison.warnings());
      }
    }
  }

  private RestoreCheck() {
  }

  /** As {@link DurableKit#verifyAll}. */
  static List<String> verify(List<KitScript> scripts) {
    scripts.forEach(script -> NewJvm.requireSendable(script.deployment()));
    Report report = new Report();
    List<Job> jobs = new ArrayList<>();
    List<KitFailure> causes = new ArrayList<>();
    withVertx(vertx -> scripts.forEach(script -> {
      Comparison comparison = new Comparison(vertx, script.deployment());
      List<ScriptedCall> calls = script.calls(comparison.model());
      causes.add(report.add(comparison, () -> jobs.add(new Job(script.deployment(), comparison.inFirstJvm(calls)))));
    }));
    if (!jobs.isEmpty()) {
      Report there = (Report) NewJvm.ask(RestoreCheck.class, jobs.toArray(Job[]::new),
          jobs.stream().map(job -> job.deployment.getClass().getClassLoader()).toList());
      report.failures.addAll(there.failures);
      report.warnings.addAll(there.warnings);
    }
    report.warnings.forEach(log::warn);
    if (!report.failures.isEmpty()) {
      throw new AssertionError(String.join("\n", report.failures), causes.stream()
          .filter(each -> each != null && each.getCause() != null).map(Throwable::getCause).findFirst().orElse(null));
    }
    return List.copyOf(report.warnings);
  }

  /** The new JVM. */
  public static void main(String[] none) {
    NewJvm.answer(jobs -> {
      Report report = new Report();
      withVertx(vertx -> {
        for (Job job : (Job[]) jobs) {
          Comparison comparison = new Comparison(vertx, job.deployment);
          report.add(comparison, () -> comparison.inNewJvm(job.seen));
        }
      });
      return report;
    });
  }

  private static void withVertx(Consumer<Vertx> use) {
    LibraryVersions.onClassPath().requireAll();
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(2).setUseDaemonThread(true));
    try {
      use.accept(vertx);
    } finally {
      vertx.close(); // not awaited, because a method that hangs would keep the test from failing
    }
  }
}

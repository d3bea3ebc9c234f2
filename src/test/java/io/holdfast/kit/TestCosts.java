package io.holdfast.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Adds a line for each test class to {@code target/test-costs.tsv}: processor seconds, elapsed seconds, started JVMs
 * and the name. Unlike elapsed time, processor time hardly depends on what runs beside the class. JUnit finds this
 * listener as a service.
 */
public final class TestCosts implements TestExecutionListener {
  private static final Path FILE = Path.of("target", "test-costs.tsv");
  private static final double TICKS_PER_SECOND = 100;

  private final Set<ProcessHandle> jvms = ConcurrentHashMap.newKeySet();
  private ScheduledExecutorService sampler; // scripts start JVMs too, so no fixture could count them all
  private int jvmsBefore;
  private double secondsBefore;
  private long startNanos;

  @Override
  public void executionStarted(TestIdentifier tests) {
    if (topLevelClass(tests).isPresent()) {
      findJvms();
      jvmsBefore = jvms.size();
      secondsBefore = processorSeconds();
      startNanos = System.nanoTime();
      sampler = Executors.newSingleThreadScheduledExecutor();
      sampler.scheduleWithFixedDelay(this::findJvms, 400, 400, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void executionFinished(TestIdentifier tests, TestExecutionResult result) {
    topLevelClass(tests).ifPresent(name -> {
      sampler.shutdown();
      String line = String.format(Locale.ROOT, "%.1f\t%.1f\t%d\t%s\n", processorSeconds() - secondsBefore,
          (System.nanoTime() - startNanos) / 1e9, jvms.size() - jvmsBefore, name.replace("io.holdfast.", ""));
      try {
        Files.writeString(FILE, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static Optional<String> topLevelClass(TestIdentifier tests) {
    return tests.getSource().map(source -> source instanceof ClassSource type ? type.getClassName() : null)
        .filter(name -> !name.contains("$") && tests.getUniqueIdObject().getSegments().size() == 2);
  }

  private void findJvms() {
    ProcessHandle.current().descendants().filter(each -> each.info().command().orElse("").endsWith("/java"))
        .forEach(jvms::add);
  }

  private static double processorSeconds() {
    ProcessHandle own = ProcessHandle.current();
    return secondsOf(own) + own.descendants().mapToDouble(TestCosts::secondsOf).sum();
  }

  /** Only Linux also reports the time of the children that have ended. */
  private static double secondsOf(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc", String.valueOf(process.pid()), "stat"));
      String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND; // utime to cstime
    } catch (IOException e) {
      return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
    }
  }
}

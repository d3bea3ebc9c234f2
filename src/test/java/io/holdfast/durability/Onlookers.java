package io.holdfast.durability;

import static io.holdfast.durability.ThreeHosts.BRIDGE;
import static io.holdfast.durability.ThreeHosts.HOSTS;
import static io.holdfast.durability.ThreeHosts.PYTHON;
import static io.holdfast.durability.ThreeHosts.WITHOUT_VOTE;

import io.holdfast.bridge.RawClient;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.kit.PythonScript;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Those who use {@link ThreeHosts} and are in no history: an unmodified Python client at each host, a worker at the
 * host without a vote, and a client that asks for service amid a fault. A history cannot show that nobody was served.
 */
final class Onlookers implements AutoCloseable {
  private static final long DEADLINE_S = 120;
  private static final long ATTEMPT_S = 10;
  private static final long BETWEEN_ATTEMPTS_MS = 100;
  /** More than a log sets aside on its disk, so that a full disk is noticed. */
  private static final String LONG_TEXT = "x".repeat(300_000);
  private static final String KEY = new String(RawClient.KEY, StandardCharsets.UTF_8);

  private final Vertx vertx;
  private final HostNetwork network;
  private final Consumer<String> log;
  private final List<Process> stockClients = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private Process worker; // null without Python
  private int employees;

  Onlookers(Vertx vertx, HostNetwork network, Path directory, Consumer<String> log) throws IOException {
    this.vertx = vertx;
    this.network = network;
    this.log = log;
    for (PythonScript.Interpreter python : PythonScript.newest().stream().toList()) {
      for (int host = 0; host < HOSTS; host++) {
        stockClients.add(on(host, python, "src/test/python/stock_appends.py", network.address(host) + ":" + PYTHON, KEY,
            "appended" + host).redirectError(ProcessBuilder.Redirect.INHERIT).start());
      }
      ProcessBuilder attached = on(WITHOUT_VOTE, python, "clients/python/holdfast/worker.py", "staff", "--at",
          network.address(WITHOUT_VOTE) + ":" + PYTHON, "--processes", "1");
      attached.environment().put("PYTHONPATH", "clients/python" + File.pathSeparator + "examples/employees");
      attached.environment().put("HOLDFAST_AUTHKEY", KEY);
      worker = attached.redirectErrorStream(true).redirectOutput(directory.resolve("worker.log").toFile()).start();
    }
  }

  private ProcessBuilder on(int host, PythonScript.Interpreter python, String... arguments) {
    List<String> command = new ArrayList<>(network.on(host));
    command.add(python.program().toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** A new object in the worker. @return its name; empty if the worker is not attached now */
  Optional<String> hire() throws InterruptedException {
    String name = "employee" + ++employees;
    return attempt(WITHOUT_VOTE, objects -> objects.host().create("Employee", Optional.of(name),
        DictValue.of("args", List.of(name, 100)))).isEmpty() ? Optional.of(name) : Optional.empty();
  }

  /**
   * Waits until a change through this host is acknowledged, and until the object in the worker answers.
   *
   * @param when for the log, and for a finding
   */
  void requireService(int host, Optional<String> employee, String when) throws InterruptedException {
    require(host, "a change " + when, objects -> objects.dict("probe", String.class, String.class)
        .set("long", LONG_TEXT));
    if (employee.isPresent()) {
      require(host, "a call of the worker " + when, objects -> objects.call(employee.get(), "raise_salary", 0));
    }
  }

  private void require(int host, String what, Function<SharedObjects, Future<?>> call) throws InterruptedException {
    long beganNs = System.nanoTime();
    Optional<Throwable> failure = attempt(host, call);
    while (failure.filter(e -> !(e instanceof NoSuchObject || e instanceof ObjectGone)).isPresent()
        && System.nanoTime() - beganNs < TimeUnit.SECONDS.toNanos(DEADLINE_S)) {
      failure = await(vertx.timer(BETWEEN_ATTEMPTS_MS).compose(again -> use(host, call)));
    }
    String outcome = what + " through host " + host + failure.map(e -> " failed with " + e).orElse(" was answered")
        + " after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) + " ms";
    log.accept(outcome);
    failure.ifPresent(e -> findings.add(outcome));
  }

  private Optional<Throwable> attempt(int host, Function<SharedObjects, Future<?>> call) throws InterruptedException {
    return await(use(host, call));
  }

  private Future<?> use(int host, Function<SharedObjects, Future<?>> call) {
    return SharedObjects.connect(vertx, BridgeAddress.of(network.address(host), BRIDGE, RawClient.KEY))
        .compose(objects -> call.apply(objects).onComplete(answered -> objects.close()));
  }

  /** Returns why it has failed; empty if it has not. */
  private static Optional<Throwable> await(Future<?> answer) throws InterruptedException {
    try {
      answer.toCompletionStage().toCompletableFuture().get(ATTEMPT_S, TimeUnit.SECONDS);
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(e.getCause());
    } catch (TimeoutException e) {
      return Optional.of(e);
    }
  }

  /** Ends the stock clients. */
  List<String> findings() throws IOException, InterruptedException {
    for (Process client : stockClients) {
      client.getOutputStream().close();
    }
    for (Process client : stockClients) {
      if (client.waitFor(DEADLINE_S, TimeUnit.SECONDS) && client.exitValue() == 0) {
        client.inputReader().lines().forEach(findings::add);
      } else {
        findings.add("the Python client of host " + stockClients.indexOf(client) + " could not read its list");
      }
    }
    return findings;
  }

  @Override
  public void close() {
    stockClients.forEach(Process::destroyForcibly);
    if (worker != null) {
      List<ProcessHandle> children = worker.descendants().toList();
      worker.destroyForcibly(); // first, or it would replace them
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }
}

package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Shop;
import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.journal.Events;
import io.holdfast.kit.PythonScript;
import io.holdfast.model.SharedType;
import io.holdfast.server.settings.AuthKey;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code holdfast serve} with the actors of {@link Shop}, and the programs that call it. */
final class ServedShop implements AutoCloseable {
  static final String KEY = "the key of these tests";
  static final Map<String, String> WITH_KEY = Map.of(AuthKey.VARIABLE, KEY);

  /** Has the name of a built-in type, and other operations. */
  @SharedType("counter")
  public interface Tally {
    Future<Integer> bump();

    /** Changes the actor, though the operation of the built-in type only reads. */
    Future<Integer> get();
  }

  public static class TallyActor extends Actor<TallyActor.State> implements Tally {
    public record State(int count) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Integer> bump() {
      setState(new State(state().count() + 1));
      return Future.succeededFuture(state().count());
    }

    @Override
    public Future<Integer> get() {
      return bump();
    }
  }

  private final Path directory;
  private final HoldfastProcess host;
  private JsonObject ready; // null until the host has said it

  private ServedShop(Path directory, HoldfastProcess host) {
    this.directory = directory;
    this.host = host;
  }

  static ServedShop start(Path directory, String... more) throws IOException {
    return withoutClasses(directory, withClasses(more).toArray(String[]::new));
  }

  /** @param command runs {@code holdfast} in a way of its own */
  static ServedShop start(List<String> command, Path directory, String... more) throws IOException {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of("serve", "--bridge", "127.0.0.1:0"));
    all.addAll(withClasses(more));
    return new ServedShop(directory, HoldfastProcess.startCommand(directory, WITH_KEY, all));
  }

  private static List<String> withClasses(String... more) {
    List<String> arguments = new ArrayList<>(List.of("--classpath", Path.of("target/test-classes").toAbsolutePath()
        .toString()));
    for (Class<?> actor : List.of(Shop.CartActor.class, Shop.StockActor.class, TallyActor.class)) {
      arguments.addAll(List.of("--actors", actor.getName()));
    }
    arguments.addAll(List.of(more));
    return arguments;
  }

  static ServedShop withoutClasses(Path directory, String... more) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("serve", "--bridge", "127.0.0.1:0"));
    arguments.addAll(List.of(more));
    return new ServedShop(directory, HoldfastProcess.start(directory, WITH_KEY, arguments.toArray(String[]::new)));
  }

  /** HOST:PORT of bridge, python or http. Waits until the host is ready. */
  String at(String listener) throws Exception {
    if (ready == null) {
      ready = new JsonObject(host.awaitLine("READY ").substring("READY ".length()));
    }
    return ready.getString(listener);
  }

  int port(String listener) throws Exception {
    return Integer.parseInt(at(listener).replaceAll(".*:(\\d+).*", "$1"));
  }

  /** Runs a command of the shell at this host. */
  Ended run(String command, String... arguments) throws Exception {
    List<String> line = new ArrayList<>(List.of(command.split(" ")));
    line.addAll(List.of("--at", at("bridge")));
    line.addAll(List.of(arguments));
    return CommandRun.run(directory, WITH_KEY, line.toArray(String[]::new));
  }

  /** What a call that succeeds prints. */
  String call(String... arguments) throws Exception {
    return String.join("\n", succeeded(run("call", arguments)).out());
  }

  /** Starts a part of a script of {@code src/test/python}, which connects to that listener. */
  HoldfastProcess python(String script, String listener, String part) throws Exception {
    Optional<PythonScript.Interpreter> python = PythonScript.newest().filter(newest -> newest.isAtLeast(9));
    assumeTrue(python.isPresent(), "no Python 3.9 or later is installed");
    return HoldfastProcess.startCommand(Path.of("."), Map.of(AuthKey.VARIABLE, KEY, "PYTHONPATH", "clients/python"),
        List.of(python.get().program().toString(), "src/test/python/" + script, at(listener), part));
  }

  HoldfastProcess node(String part) throws Exception {
    return NodeProgram.start(Path.of("."), "src/test/node/actors.mjs", at("bridge"), KEY, part);
  }

  static Ended succeeded(Ended ended) {
    assertThat(ended.code()).as("%s", ended).isZero();
    return ended;
  }

  /** Waits for something of which the host sends no news. */
  static void until(String what, Callable<Boolean> condition) {
    Events.until(() -> {
      try {
        return condition.call();
      } catch (Exception e) {
        throw new IllegalStateException("could not find out whether " + what, e);
      }
    }, what);
  }

  /** Waits for the end of a host that does not start. */
  Ended ended() throws Exception {
    return host.ended();
  }

  Ended stop() throws Exception {
    return host.terminate().ended();
  }

  Ended kill() throws Exception {
    return host.kill().ended();
  }

  @Override
  public void close() {
    host.close();
  }
}

package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Shop;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import io.holdfast.model.SharedType;
import io.holdfast.server.settings.AuthKey;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code holdfast serve} with the actors of {@link Shop}, and the programs that call it. */
final class ServedShop {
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

  private ServedShop() {
  }

  /** A host that does not run yet. */
  static TestHost host(Path directory, String... more) {
    List<String> arguments = new ArrayList<>(List.of("--classpath", Path.of("target/test-classes").toAbsolutePath()
        .toString()));
    for (Class<?> actor : List.of(Shop.CartActor.class, Shop.StockActor.class, TallyActor.class)) {
      arguments.addAll(List.of("--actors", actor.getName()));
    }
    arguments.addAll(List.of(more));
    return new TestHost(directory, arguments);
  }

  /** Starts a part of a script of {@code src/test/python}, which connects to that listener. */
  static CommandRun python(TestHost host, String script, String listener, String part) throws Exception {
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    return CommandRun.program(Path.of("."), Map.of(AuthKey.VARIABLE, TestHost.KEY, "PYTHONPATH", "clients/python"),
        List.of(python.program().toString(), "src/test/python/" + script, host.at(listener), part));
  }

  static CommandRun node(TestHost host, String part) throws Exception {
    return NodeProgram.start(Path.of("."), "src/test/node/actors.mjs", host.at("bridge"), TestHost.KEY, part);
  }
}

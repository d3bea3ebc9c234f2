package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Refusals;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.kit.CommandRun;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees and does when idempotency keys have stored the exception of a bug. */
class FixedBugTest {
  private static final String WORKER = """
      import sys, holdfast
      FIXED = %s

      class Hook(holdfast.Actor, type="hook", refusals=[ValueError] if FIXED else None):
          total: int = 0

          def add(self, count: int) -> int:
              if not FIXED:
                  raise LookupError("a bug")
              if self.total + count < 0:
                  raise ValueError("too few")
              self.total += count
              return self.total

      with holdfast.Manager(sys.argv[1]) as m:
          m.run_actors(Hook)
          print("READY", flush=True)
          sys.stdin.read()
      """;

  @SharedType("hook")
  public interface CountingHook {
    Future<Integer> add(int count);
  }

  public record HookTotal(int total) {
  }

  @SuppressWarnings("serial")
  static final class HookBug extends RuntimeException {
    HookBug() {
      super("a bug");
    }
  }

  static class FaultyHook extends Actor<HookTotal> implements CountingHook {
    @Override
    protected HookTotal initial() {
      return new HookTotal(0);
    }

    @Override
    public Future<Integer> add(int count) {
      throw new HookBug();
    }
  }

  @Refusals
  static class FixedHook extends FaultyHook {
    @Override
    public Future<Integer> add(int count) {
      setState(new HookTotal(state().total() + count));
      return state().total() < 0 ? Future.failedFuture("too few") : Future.succeededFuture(state().total());
    }
  }

  @Refusals(Denied.class)
  static class DenyingHook extends FaultyHook {
  }

  @TempDir
  private Path directory;
  private PreflightHost host;
  private AutoCloseable code = () -> { };

  private void deploy(boolean isJava, boolean isFixed) throws Exception {
    code.close();
    if (isJava) {
      String id = await(host.vertx.deployVerticle(Actors.of(isFixed ? FixedHook.class : FaultyHook.class)));
      code = () -> await(host.vertx.undeploy(id));
      return;
    }
    Files.writeString(directory.resolve("hook.py"), WORKER.formatted(isFixed ? "True" : "False"));
    CommandRun worker = CommandRun.program(directory, PreflightHost.environment(),
        List.of(PreflightHost.python(), "hook.py", host.address));
    code = () -> {
      try (worker) {
        worker.endInput();
        worker.ended();
      }
    };
    worker.awaitLine("READY");
  }

  private String add(String actor, int count) {
    return await(host.objects.idempotent(host.objects.actor(CountingHook.class, actor), "key" + count).add(count)
        .map(String::valueOf).otherwise(Throwable::getMessage));
  }

  private List<String> run(String command) throws Exception {
    return CommandRun.run(directory, PreflightHost.environment(), (command + " --at " + host.address).split(" ")).out();
  }

  private List<String> findings() throws Exception {
    return run("top --once").stream().filter(line -> line.startsWith("OLD EXCEPTION")).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void topPrintsTheCommandThatFreesTheKeysOfAFixedBug(boolean isJava) throws Exception {
    try (PreflightHost started = new PreflightHost(directory, new JsonObject())) {
      host = started;
      try {
        fixAndFree(isJava);
      } finally {
        code.close();
      }
    }
  }

  private void fixAndFree(boolean isJava) throws Exception {
    deploy(isJava, true);
    assertThat(add("a", -1)).isEqualTo("too few");
    for (boolean isFixed : List.of(false, false, true)) {
      deploy(isJava, isFixed);
      assertThat(add("a", -1)).isEqualTo("too few");
      assertThat(Stream.of("a", "b", "c", "d").map(actor -> add(actor, 5))).containsOnly("a bug");
      assertThat(findings()).as("neither a refusal nor a restart counts").hasSize(isFixed ? 1 : 0);
    }
    String command = findings().get(0).replaceFirst(".*Repeats of hook.add .*: holdfast ", "");
    assertThat(command).as("needs no quotes").matches("[\\w ./-]+");
    run(command + " --dry-run");
    assertThat(findings()).hasSize(1);

    assertThat(run(command)).contains("Freed 4 keys.");
    assertThat(List.of(add("a", 5), add("a", 5), add("a", -1))).containsExactly("5", "5", "too few");
    assertThat(findings()).isEmpty();
  }

  @Test
  void anErrorThatNoKeyKeepsCannotBeARefusal() {
    assertThatThrownBy(Actors.of(DenyingHook.class)::types).hasMessageContaining("Denied among its @Refusals");
  }
}

package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Formerly;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A permission does not follow a renamed operation, but the refusal has the command that extends it. */
@LongTest
class RenamedPermissionTest {
  private static final String WAY = "Ann's card";
  private static final List<RenamedCall> CALLS = List.of(
      new RenamedCall("java", "bill/1", "charged_up", "paid_up", "'bill/*' %s"),
      new RenamedCall("python", "tab/1", "charged_up", "paid_up", "'tab/*' %s"),
      new RenamedCall("plain", "plain", "charged_up", "paid_up", "plain %s"),
      new RenamedCall("back", "bill/1", "paid_up", "charged_up", "bill/1 %s"),
      new RenamedCall("typed", "bill/1", "charged_up", "paid_up", "'*' %s --type bill"),
      new RenamedCall("argument", "bill/1", "charged_up", "paid_up", "'bill/*' '%s:Ann'\\''s card'"));

  private record RenamedCall(String user, String object, String allowed, String called, String permission) {
    String allow(String operation) {
      return "users allow " + user + " " + permission.formatted(operation);
    }
  }

  @TempDir
  static Path directory;
  @Closing
  private static PreflightHost host;
  @Closing
  private static CommandRun worker;

  @SharedType("bill")
  public interface Bill {
    @Formerly("chargedUp")
    Future<String> paidUp(String way);
  }

  public static class BillActor extends Actor<BillActor.State> implements Bill {
    public record State(long total) {}

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<String> paidUp(String way) {
      return Future.succeededFuture(way);
    }
  }

  public static class PlainBill {
    @Formerly("chargedUp")
    public String paidUp(String way) {
      return way;
    }
  }

  @BeforeAll
  static void start() throws Exception {
    String python = PreflightHost.python();
    for (RenamedCall each : CALLS) {
      paste("users add " + each.user + " --key-file " + each.user);
      paste(each.allow(each.allowed));
    }
    paste("users add other --key-file other");
    for (String permission : List.of("bill/1 close", "bill/2 charged_up", "bill/1 charged_up --type tab")) {
      paste("users allow other " + permission);
    }
    host = new PreflightHost(directory, JsonObject.of(
        "deploy", List.of("plain=" + PlainBill.class.getName() + ",durability=memory"),
        "access", JsonObject.of("users", directory.resolve("conf/users.json").toString())));
    await(host.vertx.deployVerticle(Actors.of(BillActor.class)));
    worker = CommandRun.program(directory, PreflightHost.environment(), List.of(python, "-c", """
        import holdfast, sys
        class Tab(holdfast.Actor, type="tab"):
            @holdfast.Formerly("charged_up")
            def paid_up(self, way: str) -> str: return way
        with holdfast.Manager(sys.argv[1]) as m:
            m.run_actors(Tab)
            print(m.actor(Tab, 1).paid_up("DONE"), flush=True)
            input()
        """, host.address));
    worker.awaitLine("DONE");
  }

  /** A real shell splits the words. */
  private static void paste(String words) throws Exception {
    Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + words).start();
    succeeded(CommandRun.run(directory, Map.of(), shell.inputReader().lines().toList()));
  }

  private static SharedObjects connect(String user) throws Exception {
    return await(SharedObjects.connect(host.vertx,
        BridgeAddress.of(host.address, Files.readString(directory.resolve(user))).withUser(user)));
  }

  @Test
  void theAdviceWorksAndHasTheLimitsOfThePermission() throws Exception {
    for (RenamedCall each : CALLS) {
      assertThat(failureOf(connect(each.user).call(each.object, each.called, WAY))).isInstanceOf(Denied.class)
          .hasMessageEndingWith(": holdfast " + each.allow(each.called));
      paste(each.allow(each.called));
    }
    for (RenamedCall each : CALLS) {
      SharedObjects client = connect(each.user);
      until("the new permission of " + each.user,
          () -> Value.of(WAY).equals(await(client.call(each.object, each.called, WAY).otherwiseEmpty())));
    }
  }

  @Test
  void otherUsersLearnNothingAboutTheClass() throws Exception {
    assertThat(failureOf(connect("other").call("bill/1", "paid_up", WAY))).isInstanceOf(Denied.class)
        .hasMessageNotContaining("renamed");
  }
}

package io.holdfast.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UsersFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What users may do with the workers of a host: who has code run, and who sees the arguments. */
class WorkerAccessTest extends BridgeUsers {
  private static final String KEY = "the-key-of-ana-in-these-tests";
  private static final String WORKER = "the secret id of this worker";
  private static final String SECRET = "only the worker may see this";

  private RawClient worker;

  @BeforeEach
  void attachAWorker() {
    client().create("pool", "workers");
    worker = client();
    call(worker, "workers", "attach", WORKER, "staff-1", List.of("score", "fire"), new JsonObject(), true);
  }

  @AfterEach
  void dropThePool() {
    call(client(), "workers", "drop");
  }

  private RawClient anaWho(Permission... may) {
    users.replace(UsersFile.EMPTY.with(UserEntry.of("ana", new UserKey(KEY), Optional.empty())
        .withPermissions(List.of(may))));
    return as("ana", KEY);
  }

  private static JsonObject body(String op, Object args) {
    return new JsonObject().put("op", op).put("args", args);
  }

  /** Has the worker run the next call, which must be of the function score. @return what it was given */
  private JsonObject scored(Object result) {
    JsonObject task = ((JsonArray) call(worker, "workers", "take", WORKER)).getJsonObject(0);
    assertThat(task.getString("function")).isEqualTo("score");
    JsonObject done = new JsonObject().put("id", task.getLong("id")).put("result", result);
    call(worker, "workers", "take", WORKER, List.of(done), 1, 0);
    return task;
  }

  private static void assertHasNoPart(RawClient user) {
    for (JsonObject attempt : List.of(
        body("attach", List.of("an id of my own, quite long", "me", List.of("score"))),
        body("take", List.of(WORKER)),
        body("run", List.of("code")),
        body("call", List.of("score", List.of(7))),
        body("make", List.of("Pool")),
        body("invoke", List.of("1.1", "apply")),
        body("forget", List.of("1.1")),
        body("offered", List.of()), body("describe", List.of()), body("facts", List.of()), body("drop", List.of()),
        body("batch", List.of(List.of(body("offered", List.of())))))) {
      assertThat(user.ask("holdfast.object.workers", attempt).getString("message")).as("%s", attempt)
          .startsWith("Denied: user 'ana' may not call '");
    }
    user.send(new JsonObject().put("type", "register").put("address", "holdfast.watch.workers"));
    assertThat(user.read().getString("message")).startsWith("Denied: user 'ana' may not call 'facts' on 'workers'");
    for (String address : List.of("holdfast.object.workers", "holdfast.objects")) {
      user.send(new JsonObject().put("type", "register").put("address", address));
      assertThat(user.read().getString("type")).isEqualTo("err");
    }
    assertThat(((JsonObject) call(user, "", "list")).encode()).doesNotContain("workers");
  }

  @Test
  void whoHasNoPermissionHasNoPartInThePool() {
    assertHasNoPart(anaWho());
    assertHasNoPart(anaWho(permission("jobs", "", "*")));
  }

  @Test
  void whoMayUseAllDataMayNotThereforeRunCode() {
    RawClient ana = anaWho(permission("*", "", "*", "reads"));
    assertHasNoPart(ana);
    call(ana, "", "create", "counter", "any");
    assertThat(call(ana, "any", "add", 1)).isEqualTo(1);
    for (String type : List.of("Pool", "Barrier", "worker:Pool")) { // their objects would run functions that ana sends
      assertThat(failure(ana, "", "create", type, "mine")).startsWith("Denied: user 'ana' may not call 'run' on 'work");
    }
  }

  @Test
  void whoMayCallOneFunctionCallsThatOneOnly() {
    RawClient ana = anaWho(permission("workers", "", "call:score"));
    for (Object arguments : List.of(List.of("score", List.of(7)),
        new JsonObject().put("args", List.of(7)).put("function", "score"))) {
      ana.send(RawClient.send("holdfast.object.workers", "answer", body("call", arguments)));
      assertThat(scored(42).getJsonArray("args")).isEqualTo(JsonArray.of(7));
      assertThat(ana.read().getJsonObject("body").getInteger("result")).isEqualTo(42);
    }
    for (Object arguments : List.of(List.of("fire"), List.of("score2"), List.of(""), List.of(),
        List.of(List.of("score")), new JsonObject().put("function", "fire"),
        new JsonObject().put("named", "score").put("function", "fire"))) {
      assertThat(ana.ask("holdfast.object.workers", body("call", arguments)).getString("message")).as("%s", arguments)
          .startsWith("Denied: user 'ana' may not call 'call' on 'workers'; allowed: call:score on workers");
    }
    assertThat(failure(ana, "workers", "call:score", "fire")).startsWith("NoSuchOperation:");
    assertThat(failure(ana, "workers", "batch", List.of(body("call", List.of("score"))))).startsWith("Denied:");
    assertThat(failure(ana, "workers", "run", "score")).startsWith("Denied:");
    assertThat(failure(ana, "workers", "take", WORKER)).startsWith("Denied:");
  }

  @Test
  void whoReadsEverythingAboutThePoolSeesNoArgumentsResultsOrSecrets() {
    RawClient watcher = anaWho(permission("workers", "", "reads"));
    watcher.send(new JsonObject().put("type", "register").put("address", "holdfast.watch.workers"));
    StringBuilder seen = new StringBuilder(watcher.read().encode());
    RawClient ana = as("ana", KEY);
    RawClient caller = client();
    caller.send(RawClient.send("holdfast.object.workers", "answer", body("call", List.of("score", List.of(SECRET),
        new JsonObject().put("named", SECRET)))));
    seen.append(call(ana, "workers", "describe")).append(call(ana, "workers", "offered"));
    assertThat(scored(SECRET).encode()).contains(SECRET);
    assertThat(caller.read().encode()).contains(SECRET);
    while (seen.indexOf("task_over") < 0) {
      seen.append(watcher.read().encode());
    }
    seen.append(call(ana, "workers", "describe")).append(call(ana, "workers", "offered"))
        .append(call(ana, "workers", "facts", 0)).append(call(ana, "workers", "facts", 1));
    assertThat(seen.toString()).contains("staff-1", "tasks_taken").doesNotContain(SECRET, WORKER);
    assertThat(failure(ana, "workers", "call", "score")).startsWith("Denied:");
    assertThat(ana.ask("holdfast.object.workers", body("offered", new JsonObject().put("no", "parameter")))
        .getString("message")).startsWith("BadArguments:");
    assertThat(failure(ana, "workers", "run", "code")).startsWith("Denied:");
  }
}

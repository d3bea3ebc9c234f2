package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.system.DurableFiles;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a collector gets from {@code holdfast serve}. */
@ReleaseTest
@Tag("lane:commands") @Tag("server") @Tag("cli")
class JsonLogIT {
  private static final String KEY = "the key that clients share";
  private static final String ANAS_KEY = "the-key-of-the-user-ana";

  @TempDir
  Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();

  private CommandRun serve() throws Exception {
    DurableFiles.createPrivate(directory.resolve("users.json"), """
        {"users": {"ana": {"key": "%s", "permissions": [{"objects": ["*"], "operations": ["*"]}]}}}
        """.formatted(ANAS_KEY).getBytes(StandardCharsets.UTF_8));
    Files.writeString(directory.resolve("conf.json"), """
        {"logFormat": "json", "access": {"users": "users.json"}, "declare": ["stock=dict", "go=event", "old=list"]}
        """);
    return CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", KEY), "serve", "--in-memory", "--config",
        "conf.json", "--bridge", "127.0.0.1:0", "--http", "127.0.0.1:0");
  }

  private void clearWithPython(String address) throws Exception {
    Path script = Files.writeString(directory.resolve("clear.py"), """
        import sys
        from multiprocessing.managers import DictProxy, SyncManager
        SyncManager.register("stock", proxytype=DictProxy)
        manager = SyncManager(("127.0.0.1", int(sys.argv[1])), authkey=sys.argv[2].encode())
        manager.connect()
        manager.dict().clear()
        manager.stock().clear()
        """);
    PythonScript.run(PythonScript.newest().orElseThrow(), script, address.split(":")[1], KEY);
  }

  @Test
  void eachLineIsJsonAndEachActNamesItsUserWhicheverEntranceItCameThrough() throws Exception {
    PythonScript.assumeNewest();
    try (CommandRun host = serve()) {
      JsonObject ready = host.awaitReady();
      SharedObjects ana = await(SharedObjects.connect(vertx, BridgeAddress.of(ready.getString("bridge"), ANAS_KEY)
          .withUser("ana").withName("two\"\nlines")));
      await(ana.call("go", "clear"));
      await(ana.call("stock", "clear"));
      host.awaitError("through bridge");
      clearWithPython(ready.getString("python"));
      host.awaitError("through python");
      try (Program browser = new Program(vertx, Integer.parseInt(ready.getString("http").split(":")[1]))) {
        browser.prove(ANAS_KEY, new JsonObject().put("user", "ana"));
        browser.call("/api/objects/old/drop", "[]");
      }
      await(ana.close());

      List<JsonObject> lines = host.terminate().ended().err().stream().map(JsonObject::new).toList();
      assertThat(lines).allSatisfy(line -> assertThat(Instant.parse(line.getString("time"))).isNotNull())
          .anyMatch(line -> line.getString("message").startsWith("objects are in memory only")
              && line.getString("logger").equals("io.holdfast.cli.Server")); // filters of users name it
      List<JsonObject> acts = lines.stream().filter(line -> line.containsKey("operation")).toList();
      assertThat(acts).map(act -> tuple(act.getString("user"), act.getString("operation"), act.getString("subject"),
          act.getString("entrance"))).containsExactly(tuple("ana", "clear", "stock", "bridge"),
          tuple("", "clear", "stock", "python"), tuple("ana", "drop", "old", "http"));
      assertThat(acts).allSatisfy(act -> assertThat(act.getString("address")).startsWith("127.0.0.1"));
    }
  }
}

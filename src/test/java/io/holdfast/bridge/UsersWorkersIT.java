package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.cli.NodeProgram;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers that attach as users of the host, over TLS. */
@LongTest
class UsersWorkersIT extends BridgeHost {
  @TempDir static Path directory;

  private Certificates certificates;
  private SharedObjects caller;

  @Override
  BridgeOptions options() {
    certificates = new Certificates(directory).own("host");
    return super.options().setAddress("localhost", 0).setUsers(new Users(UsersFile.EMPTY
        .with(user("worker", "find", "attach", "take")).with(user("reader", "find", "offered"))))
        .setTls(certificates.certificate("host"), certificates.key("host"));
  }

  private static String key(String user) {
    return "the-key-of-" + user + "-in-these-tests";
  }

  private static UserEntry user(String name, String... operations) {
    return UserEntry.of(name, new UserKey(key(name)), Optional.empty())
        .withPermissions(List.of(new Permission(List.of(new NamePattern("workers")), List.of(), List.of(operations))));
  }

  @BeforeEach
  void makePool() {
    caller = await(SharedObjects.connect(vertx()));
    await(caller.host().create("pool", Optional.of("workers"), DictValue.of()));
  }

  private Workers workers(String user) {
    SharedObjects objects = await(SharedObjects.connect(vertx(), BridgeAddress.of("localhost:" + bridge().port(),
        key(user)).withTrust(certificates.certificate("host")).withUser(user)));
    Workers workers = Workers.attach(objects);
    closing(() -> await(objects.close()));
    closing(() -> await(workers.close()));
    return workers;
  }

  private CommandRun node(String user) throws Exception {
    return closing(NodeProgram.start(Path.of("."), "src/test/node/worker_cases.mjs", "localhost:" + bridge().port(),
        HexFormat.of().formatHex(key(user).getBytes(StandardCharsets.UTF_8)), user, certificates.certificate("host")));
  }

  private Value call(String function, int argument) {
    return await(caller.call("workers", "call", function, List.of(argument)));
  }

  @Test
  void aUserWithThePermissionsAttachesAWorkerInJava() {
    await(workers("worker").offer("square", (Integer n) -> n * n));
    assertThat(call("square", 3)).isEqualTo(Value.of(9));
    assertThatThrownBy(() -> await(workers("reader").offer("square", (Integer n) -> 0))).isInstanceOf(Denied.class);
  }

  @Test
  void aUserWithThePermissionsAttachesAWorkerInNode() throws Exception {
    node("worker").awaitLine("ATTACHED");
    assertThat(call("echo", 3)).isEqualTo(Value.of(3));
    CommandRun.Ended refused = node("reader").ended();
    assertThat(refused.code()).isNotZero();
    assertThat(refused.err()).anyMatch(line -> line.contains("Denied") && line.contains("attach"));
  }
}

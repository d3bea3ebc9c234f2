package io.holdfast.cli;

import static io.holdfast.kit.Await.await;

import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.server.settings.AuthKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A host for commands, with one user, ana. */
final class AnasHost implements AutoCloseable {
  private static final String SHARED_KEY = "the shared key";
  private static final String ANAS_KEY = "the-key-of-ana-in-these-tests";

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final Bridge bridge;
  private final List<SharedObjects> clients = new ArrayList<>();

  /** @param directory where commands run */
  AnasHost(Path directory, Permission... permissions) throws Exception {
    this(directory, new HostOptions(), permissions);
  }

  AnasHost(Path directory, HostOptions settings, Permission... permissions) throws Exception {
    this.directory = directory;
    UserEntry ana = UserEntry.of("ana", new UserKey(ANAS_KEY), Optional.empty()).withPermissions(List.of(permissions));
    BridgeOptions options = new BridgeOptions(SHARED_KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0).setUsers(new Users(UsersFile.EMPTY.with(ana)));
    if (settings.getData() == null && !settings.getJournal().durable()) {
      settings.setJournal(new MemoryJournal());
    }
    bridge = await(Host.start(vertx, settings).compose(host -> Bridge.start(host, options)));
    Files.writeString(directory.resolve("ana.key"), ANAS_KEY);
  }

  Vertx vertx() {
    return vertx;
  }

  /** A client of this host with the shared key. */
  SharedObjects connect(String name) throws Exception {
    SharedObjects client = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1:" + bridge.port(), SHARED_KEY)
        .withName(name)));
    clients.add(client);
    return client;
  }

  /** Runs a command such as "cluster status" at this host, with the shared key unless an argument names another. */
  Ended run(String command, String... arguments) throws Exception {
    return run(InputStream.nullInputStream(), command, arguments);
  }

  /** The same with this standard input. */
  Ended run(InputStream in, String command, String... arguments) throws Exception {
    List<String> line = new ArrayList<>(List.of(command.split(" ")));
    line.addAll(List.of("--at", "127.0.0.1:" + bridge.port()));
    line.addAll(List.of(arguments));
    return CommandRun.run(directory, Map.of(AuthKey.VARIABLE, SHARED_KEY), in, line.toArray(new String[0]));
  }

  /** Runs it as ana. */
  Ended runAsAna(String command, String... arguments) throws Exception {
    return run(command, Stream.concat(Stream.of("--user", "ana", "--authkey-file", "ana.key"), Stream.of(arguments))
        .toArray(String[]::new));
  }

  @Override
  public void close() {
    await(Future.join(clients.stream().map(SharedObjects::close).toList()).eventually(bridge::stop)
        .eventually(vertx::close));
  }
}

package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.TestHost;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A host of {@link Bank} with a journal and all listeners. Its user ana may read the accounts. */
final class BankHost implements AutoCloseable {
  final Vertx vertx = Vertx.vertx();
  final String bridge = ClusterOfHosts.freeAddress();
  final String python = ClusterOfHosts.freeAddress();
  final String http = ClusterOfHosts.freeAddress();
  /** Calls over the bridge. */
  final SharedObjects objects;
  private final Path directory;
  private final String token;
  private final HttpClient web = HttpClient.newHttpClient();

  /** Each of {@code more} is the rest of a {@code users} command. */
  BankHost(Path directory, String data, String... more) throws IOException {
    this.directory = directory;
    if (!Files.exists(directory.resolve("ana"))) {
      Stream.of("add ana --key-file ana", "allow ana account/* reads", "add web", "allow web * *",
          "allow web  *").forEach(this::users);
      Stream.of(more).forEach(this::users);
    }
    token = users("token web");
    await(vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of(
        "data", directory.resolve(data).toString(), "bridge", bridge, "python", python,
        "authkeyFile", Files.writeString(directory.resolve("key"), TestHost.KEY).toString(),
        "access", JsonObject.of("users", directory.resolve("conf/users.json").toString()),
        "http", JsonObject.of("address", http)))));
    objects = await(SharedObjects.connect(vertx, bridge, TestHost.KEY));
    Bank.all(await(SharedObjects.connect(vertx))).forEach(this::deploy);
  }

  private String users(String words) {
    return String.join("", succeeded(CommandRun.run(directory, Map.of(), ("users " + words).split(" "))).out());
  }

  /** The user's key is in the file of the same name. */
  Future<SharedObjects> connectAs(String user) {
    return SharedObjects.connect(vertx, BridgeAddress.of(bridge, directory.resolve(user)).withUser(user));
  }

  String deploy(Deployable more) {
    return await(vertx.deployVerticle(more));
  }

  /** The words are separated by spaces. */
  Ended run(String words) {
    return CommandRun.run(directory, TestHost.WITH_KEY, atHost(words));
  }

  CommandRun start(String words) {
    return CommandRun.start(directory, TestHost.WITH_KEY, atHost(words));
  }

  /** What a command prints that must succeed. */
  String out(String words) {
    return String.join("\n", succeeded(run(words)).out());
  }

  private String[] atHost(String words) {
    return Stream.concat(Stream.of(words.split(" ")), Stream.of("--at", bridge)).toArray(String[]::new);
  }

  /** Returns the status and the body. Without a body, it is a GET. */
  String request(String path, String body, String... headers) throws IOException, InterruptedException {
    HttpResponse<String> answer = send(path, body, headers);
    return answer.statusCode() + " " + answer.body().strip();
  }

  HttpResponse<String> send(String path, String body, String... headers) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + http + path))
        .header("Authorization", "Bearer " + token)
        .method(body == null ? "GET" : "POST", body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    return web.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    await(objects.close().eventually(vertx::close));
  }
}

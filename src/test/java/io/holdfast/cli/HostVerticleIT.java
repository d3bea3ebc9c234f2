package io.holdfast.cli;

import static io.holdfast.cli.VerticleHost.deploy;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that are verticles, in clusters and in processes of their own. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 3_000) // so the leader changes only when a test asks for it
@Tag("lane:guides") @Tag("host/network") @Tag("server")
class HostVerticleIT {
  @Closing
  private final List<Vertx> instances = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  @TempDir
  private Path directory;

  private Vertx plain() {
    Vertx vertx = Vertx.vertx();
    instances.add(vertx);
    return vertx;
  }

  /** An instance with the stock cluster manager, as Vert.x's launcher makes it. */
  private Vertx clustered() throws IOException {
    String address = ClusterOfHosts.freeAddress();
    members.add(address);
    Config config = new FileSystemXmlConfig("cluster.xml");
    config.getNetworkConfig().setPort(Integer.parseInt(address.split(":")[1])).getJoin().getTcpIpConfig()
        .setMembers(members);
    VertxOptions options = new VertxOptions();
    options.getEventBusOptions().setHost("127.0.0.1");
    Vertx vertx = await(Vertx.builder().with(options).withClusterManager(new HazelcastClusterManager(config))
        .buildClustered());
    instances.add(vertx);
    return vertx;
  }

  private static String addressOf(JsonObject host) {
    return host.getJsonObject("cluster").getString("address");
  }

  private static String[] words(JsonObject host, String command) {
    return (command + " --authkey-file key --at " + host.getString("bridge")).split(" ");
  }

  private String run(JsonObject host, String command) throws Exception {
    Ended ended = CommandRun.run(directory, Map.of(), words(host, command));
    assertThat(ended.code()).as("%s: %s", command, ended).isZero();
    return String.join("\n", ended.out());
  }

  @Test
  void verticlesAndServeShareOneClusterAndItsCommands() throws Exception {
    List<JsonObject> hosts = new ArrayList<>();
    JsonArray join = new JsonArray();
    for (int i = 0; i < 3; i++) {
      hosts.add(VerticleHost.config(directory, 3).put("actors", JsonArray.of(DebtActor.class.getName()))
          .put("declare", JsonArray.of("hits=counter", "jobs=queue")));
      hosts.get(i).getJsonObject("cluster").put("join", join.add(addressOf(hosts.get(i))));
    }
    Files.writeString(directory.resolve("serve.json"), hosts.get(2).encode());
    try (CommandRun serve = CommandRun.fork(directory, Map.of(), "serve", "--config", "serve.json")) {
      Vertx first = plain();
      Vertx second = clustered();
      Future<String> deployment = deploy(first, hosts.get(0));
      await(Future.all(deployment, deploy(second, hosts.get(1))));
      serve.awaitLine("READY");
      for (JsonObject host : hosts) {
        useCommands(host, hosts.indexOf(host) + 1);
      }
      assertHandsOver(hosts.get(0), second, () -> first.undeploy(deployment.result()));
      await(deploy(first, hosts.get(0)));
      await(second.deployVerticle(VerticleHost.savingAtStop("bob", Future::succeededFuture, Future::succeededFuture)));
      assertHandsOver(hosts.get(1), first, second::close);
      assertThat(run(hosts.get(2), "state debt/bob")).contains("saved");
      assertThat(run(hosts.get(2), "call hits add 1")).isEqualTo("4");
      assertThat(CommandRun.run(directory, Map.of(), "journal", "check", "--data", hosts.get(1).getString("data"))
          .code()).isZero();
      assertThat(serve.terminate().ended().err()).noneMatch(line -> line.contains("Hazelcast does not work"));
    }
  }

  private void useCommands(JsonObject host, int round) throws Exception {
    assertThat(run(host, "call hits add 1")).isEqualTo("" + round);
    run(host, "call debt/ann write tea" + round);
    assertThat(run(host, "state debt/ann")).contains("tea" + round);
    assertThat(run(host, "ls")).contains("hits", "jobs", "workers");
    assertThat(run(host, "cluster status")).contains(addressOf(host));
    for (String command : List.of("options jobs maxsize=" + round, "top --once", "who jobs", "clients", "stats",
        "failed", "reload", "journal export backup" + round)) {
      run(host, command);
    }
    for (String refused : List.of("abort debt/ann", "end nobody")) { // it runs nothing, and there is no such client
      assertThat(CommandRun.run(directory, Map.of(), words(host, refused)).code()).as(refused).isEqualTo(1);
    }
    try (CommandRun watch = CommandRun.start(directory, Map.of(), words(host, "watch hits --json"))) {
      assertThat(watch.awaitLine("{")).contains("" + round);
    }
  }

  private void assertHandsOver(JsonObject leader, Vertx other, Supplier<Future<?>> stop) throws Exception {
    Host survivor = Host.of(other).orElseThrow();
    if (!leadersAt(survivor).contains(addressOf(leader))) {
      run(leader, "cluster move " + addressOf(leader));
    }
    until("the host leads", () -> leadersAt(survivor).contains(addressOf(leader)));
    try (LogLines log = new LogLines("io.holdfast.host.cluster").withInfo()) {
      await(stop.get());
      assertThat(log.messages()).anyMatch(line -> line.contains("has handed the objects of the cluster over"));
    }
    // The successor announces itself once it has restored the objects, and the stop does not wait for that.
    until("another host leads", () -> leadersAt(survivor).stream().anyMatch(at -> !at.equals(addressOf(leader))));
  }

  private static List<String> leadersAt(Host host) {
    return host.clusterStatus().orElseThrow().hosts().stream().filter(ClusterHost::owner).map(ClusterHost::address)
        .toList();
  }

  @Test
  void nodesOfClusteredVertxFindEachOtherWithoutList() throws Exception {
    Vertx voter = clustered();
    Future<String> alone = deploy(voter, VerticleHost.config(directory));
    await(alone.otherwiseEmpty());
    assertThat(alone.cause()).hasMessageContaining("give cluster.address");

    JsonObject divided = VerticleHost.config(directory, 1);
    divided.getJsonObject("cluster").put("partitions", 2);
    await(deploy(voter, divided));
    await(voter.deployVerticle(Actors.of(DebtActor.class)));
    Vertx late = clustered();
    await(deploy(late, VerticleHost.config(directory, 0))); // it must not wait for the class that follows
    await(late.deployVerticle(Actors.of(DebtActor.class)));
    await(await(SharedObjects.connect(late)).actor(Debt.class, "ann").write("tea"));

    Vertx caller = clustered();
    assertThat(await(caller.eventBus().<JsonObject>request("holdfast.objects", JsonObject.of("op", "read"),
        new DeliveryOptions().addHeader("object", "debt/ann"))).body().getString("result")).startsWith("tea");
    await(deploy(caller, VerticleHost.config(directory, 0).put("inMemory", true)));
    assertThat(await(await(SharedObjects.connect(caller)).actor(Debt.class, "ann").read())).startsWith("tea");
    assertThat(Host.of(caller).orElseThrow().layout().isDivided()).isTrue();
  }

  @Test
  void eachCallOnTheEventBusIsAnsweredWhileHostsAreUndeployedInTurn() throws Exception {
    List<JsonObject> hosts = new ArrayList<>();
    List<Future<String>> deployments = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      hosts.add(VerticleHost.config(directory, 3).put("actors", JsonArray.of(TillActor.class.getName())));
      deployments.add(deploy(clustered(), hosts.get(i)));
    }
    clustered(); // has no host
    await(Future.all(deployments));
    List<String> unanswered = new CopyOnWriteArrayList<>();
    for (int i = 0; i < 3; i++) {
      Promise<Void> stopped = Promise.promise();
      AtomicInteger paid = new AtomicInteger();
      final List<Future<Void>> callers = instances.stream().flatMap(node -> Stream.of(node, node, node, node))
          .map(node -> Future.<Void>future(done -> payUntil(stopped.future(), node, paid, unanswered, done))).toList();
      until("calls are answered", () -> paid.get() > 200);
      instances.get(i).undeploy(deployments.get(i).result()).onComplete(stopped);
      await(Future.all(callers));
      assertThat(unanswered).isEmpty();
      await(deploy(instances.get(i), hosts.get(i)));
    }
  }

  private void payUntil(Future<?> end, Vertx node, AtomicInteger paid, List<String> unanswered, Promise<Void> done) {
    node.eventBus().request("holdfast.objects", JsonObject.of("op", "pay", "args", JsonArray.of(1)),
        new DeliveryOptions().addHeader("object", "till/1").setSendTimeout(15_000)).onComplete(answer -> {
          if (answer.succeeded()) {
            paid.incrementAndGet();
          } else if (((ReplyException) answer.cause()).failureType() != ReplyFailure.RECIPIENT_FAILURE) {
            unanswered.add("from node " + instances.indexOf(node) + ": " + answer.cause());
          }
          node.runOnContext(next -> {
            if (end.isComplete()) {
              done.complete();
            } else {
              payUntil(end, node, paid, unanswered, done);
            }
          });
        });
  }

  @Test
  void verticleWhoseStopWaitsForEverDoesNotKeepTheHost() throws Exception {
    Vertx application = plain();
    await(deploy(application, VerticleHost.config(directory).put("declare", JsonArray.of("jobs=queue"))));
    Promise<Object> job = Promise.promise();
    await(application.deployVerticle(VerticleHost.savingAtStop("ann", Future::succeededFuture,
        objects -> objects.call("jobs", "get").onComplete(job))));
    await(application.close());
    assertThat(job.future().cause()).hasMessageContaining("the host is stopping");
  }

  @Test
  void hostWithoutUsersIsNamedAndSendsUsersToTheOthers() throws Exception {
    CommandRun.run(directory, Map.of(), "users", "add", "shop", "--key-file", "shop.key");
    CommandRun.run(directory, Map.of(), "users", "allow", "shop", "hits", "add");
    JsonObject without = VerticleHost.config(directory, 1).put("declare", JsonArray.of("hits=counter"));
    await(deploy(plain(), without));
    String asShop = " --user shop --authkey-file shop.key --at " + without.getString("bridge");
    assertThat(outputOf("ls" + asShop)).contains("the host has no user with this name");
    assertThat(run(without, "top --once")).doesNotContain("NO USERS");

    JsonObject with = VerticleHost.config(directory, 0)
        .put("access", JsonObject.of("users", directory.resolve("conf/users.json").toString()));
    with.getJsonObject("cluster").put("join", JsonArray.of(addressOf(without)));
    await(deploy(plain(), with));
    for (JsonObject host : List.of(with, without)) {
      assertThat(outputOf(String.join(" ", words(host, "top --once"))))
          .contains("NO USERS", addressOf(without) + " does not check users");
    }
    assertThat(outputOf("ls" + asShop)).contains("does not check users");
    assertThat(outputOf("call hits add 7" + asShop + "," + with.getString("bridge"))).contains("out: 7");
    assertThat(outputOf("call hits drop" + asShop + "," + with.getString("bridge"))).contains("may not call 'drop'");
    HttpURLConnection request = (HttpURLConnection) URI.create("http://"
        + without.getJsonObject("http").getString("address") + "/api/session").toURL().openConnection();
    request.setRequestProperty("Authorization",
        "Bearer " + CommandRun.run(directory, Map.of(), "users", "token", "shop").out().get(0));
    assertThat(request.getResponseCode()).isEqualTo(503);
  }

  private String outputOf(String command) throws Exception {
    return CommandRun.run(directory, Map.of(), command.split(" ")).toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void processNeedsNoLogbackBlocksNoLoopAndEndsByItself(boolean isCluster) throws Exception {
    List<String> command = WatchedLoops.command();
    command.set(command.indexOf("-cp") + 1, Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> !jar.matches(".*(logback|picocli|hazelcast).*")).map(jar -> new File(jar).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator)));
    command.add((isCluster ? VerticleHost.config(directory, 1) : VerticleHost.config(directory)).encode());
    try (CommandRun application = CommandRun.program(directory, Map.of(), command)) {
      Ended ended = application.ended();
      assertThat(ended.out()).as("%s", ended).containsExactly("counted 1");
      assertThat(ended.err()).noneMatch(line -> line.startsWith(WatchedLoops.REPORT));
      assertThat(ended.code()).isZero();
    }
  }
}

package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.Release;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.overview.Overview;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts without a log, each in a process of its own. */
@StartsCluster
@Tag("lane:faults") @Tag("host/network")
class MemoryClusterIT {
  private static final String KEY = "a key of all clients";
  private static final Map<String, String> ENVIRONMENT = Map.of("HOLDFAST_AUTHKEY", KEY);
  private static final int PAGES = 1_000;
  private static final int PAGE_BYTES = 100_000;

  @Closing
  private final List<CommandRun> hosts = new ArrayList<>();
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final List<String> members = new ArrayList<>();
  private final List<String> bridges = new ArrayList<>();
  private final List<String> dashboards = new ArrayList<>();
  @TempDir
  private Path directory;

  public static final class Greeter {
    public String greet() {
      return "hello";
    }
  }

  @BeforeEach
  void chooseAddresses() throws IOException {
    members.addAll(List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress()));
  }

  @Test
  void aHundredMegabytesMoveBetweenSmallHeapsAndALossIsNamed() throws Exception {
    SharedObjects first = serve(0);
    SharedObjects second = serve(1);
    var pages = first.dict("pages", Integer.class, String.class);
    for (int page = 0; page < PAGES; page++) {
      await(pages.set(page, text(page)));
    }

    assertThat(hosts.get(0).terminate().ended().err()).anyMatch(line -> line.contains("objects over to other nodes"))
        .noneMatch(line -> line.contains("not handed over"));

    var moved = second.dict("pages", Integer.class, String.class);
    assertThat(await(second.call("pages", "length"))).isEqualTo(Value.of(PAGES));
    for (int page = 0; page < PAGES; page += 37) {
      assertThat(await(moved.get(page)).equals(text(page))).as("page %d", page).isTrue();
    }

    await(serve(0).counter("hits").add(1));
    hosts.get(2).kill();
    assertThat(hosts.get(1).awaitError("has left the cluster with these objects")).contains("'hits'", members.get(0));
    assertThat(failureOf(second.call("hits", "get"))).hasMessageContaining("lost with its node");
    assertThat(CommandRun.run(directory, ENVIRONMENT, "top", "--once", "--at", bridges.get(1)).out())
        .anyMatch(line -> line.contains("hits") && line.contains(members.get(0)));
  }

  @Test
  void everyNodeCreatesObjectsOfAWorkersClassWhereverThePoolIs() throws Exception {
    SharedObjects oldest = serve(0);
    SharedObjects younger = serve(1);
    Workers.attach(younger).offer("Greeter", Greeter.class);
    until("the offer", () -> await(younger.host().create("Greeter", Optional.of("near"), DictValue.of())
        .map(true).otherwise(false)));

    await(oldest.host().create("Greeter", Optional.of("far"), DictValue.of()));

    assertThat(await(oldest.call("far", "greet"))).isEqualTo(Value.of("hello"));
  }

  @Test
  @ReleaseTest
  void objectsMoveToAndFromAHostOfTheLatestRelease() throws Exception {
    String released = Release.LATEST.file("host.jar") + File.pathSeparator + HostJvm.CLASS_PATH;
    SharedObjects first = serve(0, released);
    await(first.counter("hits").add(1));
    for (int page = 0; page < 30; page++) {
      await(first.dict("pages", Integer.class, String.class).set(page, text(page)));
    }
    SharedObjects second = serve(1);
    await(second.counter("visits").add(1));
    for (SharedObjects each : List.of(first, second)) {
      assertThat(await(each.host().overview()).nodes()).hasSize(2).allMatch(Overview.Node::ready);
    }
    assertThat(summaries(1, "hits", "visits")).contains("visits", "hits");
    hosts.get(0).terminate().ended();
    assertThat(summaries(1, "hits")).contains("from " + members.get(0) + ", which was stopped");
    SharedObjects last = serve(0, released);
    hosts.get(1).terminate().ended();

    assertThat(await(last.call("hits", "get"))).isEqualTo(Value.of(1));
    assertThat(await(last.call("pages", "length"))).isEqualTo(Value.of(30));
  }

  private String summaries(int host, String... names) {
    try (Program program = new Program(vertx, Integer.parseInt(dashboards.get(host).split(":")[1]))) {
      program.with("Cookie", program.prove(KEY, new JsonObject()).headers().get("set-cookie").split(";")[0]);
      return program.post("/api/summaries", JsonObject.of("names", List.of(names)).encode()).body().toString();
    }
  }

  private static String text(int page) {
    return String.format("%05d", page).repeat(PAGE_BYTES / 5);
  }

  private SharedObjects serve(int node) throws IOException {
    return serve(node, HostJvm.CLASS_PATH);
  }

  private SharedObjects serve(int node, String classPath) throws IOException {
    Path file = Files.writeString(directory.resolve(node + ".xml"), Files.readString(Path.of("cluster.xml"))
        .replaceAll("<port .*</port>", "<port auto-increment=\"false\">" + members.get(node).split(":")[1] + "</port>")
        .replaceAll("<member>.*</member>", "<member>" + String.join("</member><member>", members) + "</member>"));
    List<String> command = HostJvm.commandFrom(classPath, "-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC");
    dashboards.add(ClusterOfHosts.freeAddress());
    command.addAll(List.of("serve", "--in-memory", "--bridge", "127.0.0.1:0", "--cluster", file.toString(), "--http",
        dashboards.get(dashboards.size() - 1)));
    TestHost.avoidDefaultPorts(command);
    CommandRun host = CommandRun.program(directory, ENVIRONMENT, command);
    hosts.add(host);
    bridges.add(host.awaitBridge());
    return await(SharedObjects.connect(vertx, bridges.get(bridges.size() - 1), KEY));
  }
}

package io.holdfast.cli;

import static io.holdfast.cli.KubernetesManifest.at;
import static io.holdfast.cli.KubernetesManifest.container;
import static io.holdfast.cli.KubernetesManifest.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.serve.ServeCommand;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.server.settings.Endpoint;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The manifest is valid YAML, 'serve' accepts its arguments, and its parts agree with each other. */
class KubernetesManifestTest {
  private ParseResult serve;

  @BeforeEach
  void read() {
    List<String> arguments = new ArrayList<>();
    ((List<?>) at(container(), "args")).forEach(argument -> arguments.add((String) argument));
    assertThat(arguments.remove(0)).isEqualTo("serve");
    serve = new CommandLine(new ServeCommand()).parseArgs(arguments.toArray(String[]::new)); // refuses unknown options
  }

  private static List<Object> each(Object list, String key) {
    return ((List<?>) list).stream().map(item -> at(item, key)).toList();
  }

  private String option(String name) {
    return serve.matchedOption(name).stringValues().get(0);
  }

  private int port(String option) {
    return Endpoint.connecting(option(option).replace("$(POD_IP)", "10.0.0.1"), option).port();
  }

  @Test
  void theBackupProcessHasRightOptionsAndIsNoHost() {
    Object pod = at(resource("Deployment", "holdfast-backup"), "spec", "template");
    ParseResult run = HoldfastCommand.line().parseArgs(((List<?>) at(pod, "spec", "containers", 0, "args")).stream()
        .map(String.class::cast).toArray(String[]::new)).subcommand().subcommand();
    assertThat(run.matchedOptionValue("--at", "")).isEqualTo("holdfast:" + port("--bridge"));
    assertThat(at(pod, "metadata", "labels")).isNotEqualTo(at(resource("Service", "holdfast"), "spec", "selector"));
  }

  @Test
  void thePodMayHaveAnAddressOfEitherFamily() {
    assertThat(List.of("10.0.0.1", "fd00::7")).allSatisfy(address -> assertThat(Endpoint.connecting(
        option("--cluster").replace("$(POD_IP)", address), "--cluster").host()).isEqualTo(address));
  }

  @Test
  void theHeapLeavesAGibibyteOfTheLimit() {
    Object options = at(container(), "env", 1);
    assertThat(at(options, "name")).isEqualTo("JDK_JAVA_OPTIONS");
    int heap = Integer.parseInt(((String) at(options, "value")).replaceAll("-Xmx(\\d+)g", "$1"));
    String limit = (String) at(container(), "resources", "limits", "memory");
    assertThat(Integer.parseInt(limit.replace("Gi", ""))).isGreaterThan(heap);
    assertThat(at(container(), "resources", "requests", "memory")).isEqualTo(limit);
  }

  @Test
  void allHostsJoinEachOtherByTheirNames() {
    Object hosts = resource("StatefulSet", "holdfast");
    int replicas = (int) at(hosts, "spec", "replicas");
    String service = (String) at(hosts, "spec", "serviceName");
    assertThat(option("--expect")).isEqualTo(String.valueOf(replicas));
    assertThat(serve.matchedOption("--join").<List<String>>getValue()).isEqualTo(IntStream.range(0, replicas)
        .mapToObj(i -> "holdfast-" + i + "." + service + ":" + port("--cluster")).toList());
  }

  /** A topology spread would put two on one machine if there are only two. */
  @Test
  void noTwoHostsShareAMachine() {
    Object pod = at(resource("StatefulSet", "holdfast"), "spec", "template");
    Object rule = at(pod, "spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution", 0);
    assertThat(at(rule, "topologyKey")).isEqualTo("kubernetes.io/hostname");
    assertThat(at(rule, "labelSelector", "matchLabels")).isEqualTo(at(pod, "metadata", "labels"));
  }

  /** A host is ready when the others are there. They must be started, and found, before that. */
  @Test
  void hostsFindEachOtherBeforeTheyAreReady() {
    Object hosts = resource("StatefulSet", "holdfast");
    assertThat(at(hosts, "spec", "podManagementPolicy")).isEqualTo("Parallel");
    Object names = resource("Service", (String) at(hosts, "spec", "serviceName"));
    assertThat(at(names, "spec", "publishNotReadyAddresses")).isEqualTo(true);
    assertThat(at(names, "spec", "clusterIP")).isEqualTo("None");
    assertThat(at(resource("PodDisruptionBudget", "holdfast"), "spec", "maxUnavailable")).isEqualTo(1);
  }

  @Test
  void clientsReachTheEntrancesButNotTheCluster() {
    List<Object> entrances = List.of(port("--bridge"));
    assertThat(each(at(resource("Service", "holdfast"), "spec", "ports"), "port")).isEqualTo(entrances);
    assertThat(each(at(resource("NetworkPolicy", "holdfast"), "spec", "ingress", 1, "ports"), "port"))
        .isEqualTo(entrances);
    assertThat(each(at(container(), "ports"), "containerPort")).containsAll(entrances).contains(port("--cluster"));
  }

  @Test
  void hostsReachEachOtherAtThePortsOfTheCluster() {
    int cluster = port("--cluster");
    List<Object> ports = List.of(cluster, ClusterPorts.EVENT_BUS.beside(cluster), ClusterPorts.LOG.beside(cluster));
    assertThat(each(at(resource("NetworkPolicy", "holdfast"), "spec", "ingress", 0, "ports"), "port")).isEqualTo(ports);
    assertThat(each(at(container(), "ports"), "containerPort")).containsAll(ports);
  }

  @Test
  void probesAskTheHttpListenerWhichOnlyMonitoringReachesBesides(@TempDir Path directory) throws Exception {
    String settings = KubernetesManifest.settingsWithoutSecrets();
    Files.writeString(directory.resolve("holdfast.json"), settings);
    Ended checked = CommandRun.run(directory, Map.of(), "serve", "--check", "--config", "holdfast.json");
    assertThat(checked.code()).as("%s", checked).isZero();
    String address = new JsonObject(settings).getJsonObject("http").getString("address");
    assertThat(address).startsWith("0.0.0.0:");
    int http = Integer.parseInt(address.substring("0.0.0.0:".length()));
    assertThat(at(container(), "ports", 1)).isEqualTo(Map.of("name", "http", "containerPort", http));
    assertThat(List.of("startupProbe", "livenessProbe", "readinessProbe")).allSatisfy(probe ->
        assertThat(at(container(), probe, "httpGet", "port")).isEqualTo("http"));
    Object monitoring = at(resource("NetworkPolicy", "holdfast"), "spec", "ingress", 2);
    assertThat(each(at(monitoring, "ports"), "port")).containsExactly(http);
    assertThat((List<?>) at(monitoring, "from")).hasSize(1);
  }

  @Test
  void secretsAndDataAreOnTheirVolumes() {
    List<String> mounts = each(at(container(), "volumeMounts"), "mountPath").stream().map(String::valueOf).toList();
    assertThat(List.of("--data", "--cluster-secret-file", "--authkey-file", "--config")).allSatisfy(name ->
        assertThat(mounts).anySatisfy(mount -> assertThat(option(name)).startsWith(mount + "/")));
  }
}

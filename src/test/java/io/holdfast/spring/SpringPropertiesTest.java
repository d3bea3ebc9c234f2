package io.holdfast.spring;

import static io.holdfast.spring.Applications.environment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.instance.BuildInfoProvider;
import io.holdfast.kit.GeneratedFile;
import io.holdfast.kit.Skips;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.SettingDescription;
import io.holdfast.server.settings.Settings;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.DefaultResourceLoader;

class SpringPropertiesTest {
  private static final Path METADATA = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
  private static final Path EXAMPLE = Path.of("examples/spring-boot/src/main/java/shop");

  private static HoldfastProperties properties(Environment environment) {
    return new HoldfastProperties(environment, SpringPropertiesTest.class.getClassLoader());
  }

  private static Settings settings(Environment environment) {
    Settings settings = Settings.ofVerticle(properties(environment).hostConfig(false), List.of(),
        new Settings.Embedding(SpringPropertiesTest.class.getClassLoader(), false));
    assertThat(settings.problems()).isEmpty();
    return settings;
  }

  private static Environment variables(Map<String, Object> variables) {
    StandardEnvironment environment = environment();
    environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource(
        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
    return environment;
  }

  @ParameterizedTest
  @EnumSource(value = Setting.class, mode = EnumSource.Mode.EXCLUDE,
      names = {"QUOTAS", "EVENT_LOOPS", "LOG_LEVELS", "LOG_FORMAT", "CLUSTER_CONFIG", "CLUSTER_EVENT_BUS_PORT"})
  void everySettingBindsInKebabCaseInCamelCaseAndFromBothFormsOfVariable(Setting setting) {
    SettingDescription described = new SettingDescription(setting);
    Object value = switch (described.shape()) {
      case TEXT -> "json";
      case LISTENER -> "127.0.0.1:0";
      case FLAG -> !(Boolean) described.absent();
      case NUMBER, BYTES -> setting == Setting.DURABLE_BYTES ? 2L << 20 : 2L;
      case MILLISECONDS -> 2_000L;
      case TEXTS, QUOTAS -> List.of("info", "warn");
    };
    String text = value instanceof List ? "info, warn" : value.toString();
    String name = HoldfastProperty.nameOf(setting);
    String variable = name.toUpperCase(Locale.ROOT).replace('.', '_');

    for (Environment environment : List.of(environment(name + "=" + text),
        environment("holdfast." + setting.key() + "=" + text), variables(Map.of(variable.replace("-", ""), text)),
        variables(Map.of(variable.replace('-', '_'), text)))) {
      assertThat(properties(environment).valueOf(setting)).isEqualTo(value);
      settings(environment);
    }
  }

  @Test
  void durationsSizesListsAndMapsHaveTheFormsOfSpring() {
    Settings settings = settings(environment("holdfast.grace-ms=5s", "holdfast.journal.snapshot-bytes=2MB",
        "holdfast.cluster.join[0]=a:1", "holdfast.cluster.join[1]=b:2", "holdfast.declare.jobs=queue,maxsize=10",
        "holdfast.declare[shop/total]=counter", "holdfast.quotas[0].names=shop/*", "holdfast.quotas[0].bytes=1KB",
        "holdfast.quotas[1].user=7", "holdfast.quotas[1].objects=3", "holdfast.bridge=false",
        "holdfast.cluster.address=${POD_IP:}", "holdfast.limits="));

    assertThat(settings.whole(Setting.GRACE)).isEqualTo(5_000);
    assertThat(settings.whole(Setting.JOURNAL_SNAPSHOT_BYTES)).isEqualTo(2 << 20);
    assertThat(settings.texts(Setting.CLUSTER_JOIN)).containsExactly("a:1", "b:2");
    assertThat(settings.texts(Setting.DECLARE)).containsExactly("jobs=queue,maxsize=10", "shop/total=counter");
    assertThat(settings.quotas()).hasSize(2);
    assertThat(settings.text(Setting.CLUSTER)).isNull();
    assertThat(List.of(Setting.BRIDGE, Setting.PYTHON, Setting.HTTP))
        .allMatch(off -> settings.listening(off).isEmpty());
    assertThat(settings(variables(Map.of("HOLDFAST_CLUSTER_JOIN_0", "a:1"))).texts(Setting.CLUSTER_JOIN))
        .containsExactly("a:1");
  }

  @Test
  void allWrongPropertiesAreReportedTogetherByTheirNamesAndWithoutTheValuesOfUnknownOnes() {
    assertThatThrownBy(() -> properties(environment("holdfast.cluster.expect=10", "holdfast.client.kye=a secret",
        "holdfast.config.data=x", "holdfast.config.bridge=x", "holdfast.throwing=java.lang.String",
        "holdfast.quotas[0].names=a", "holdfast.quotas[0].items=many",
        "holdfast.permitted.inbound=" + "a".repeat(5_000))))
        .isInstanceOfSatisfying(StartFailure.class, failure -> assertThat(failure.getMessage().lines()).hasSize(6))
        .hasMessageContainingAll("holdfast.cluster.expect: invalid value '10'; use a whole number from 0 to 9",
            "unknown property holdfast.client.kye; below holdfast.client there are addresses, certificate, ",
            "holdfast.config is not read", "holdfast.throwing: invalid value", "holdfast.quotas: invalid value",
            "holdfast.permitted.inbound: invalid value")
        .hasMessageNotContaining("a secret");
  }

  @Test
  void variablesOfKubernetesAreIgnoredAndAMisspelledOneFailsTheStart() {
    properties(variables(Map.of("HOLDFAST_PORT", "tcp://x:1", "HOLDFAST_SERVICE_HOST", "x", "HOLDFAST_AUTHKEY", "k",
        "HOLDFAST_CLUSTER_PORT", "tcp://x:1", "HOLDFAST_CLUSTER_PORT_7880_TCP_ADDR", "x",
        "HOLDFAST_HTTP_SERVICE_HOST", "x", "HOLDFAST_HTTP_SERVICE_PORT_WEB", "1")));
    assertThatThrownBy(() -> properties(variables(Map.of("HOLDFAST_CLUSTER_EXPCT", "3"))))
        .hasMessageContaining("unknown property holdfast.cluster.expct;");
  }

  @ParameterizedTest
  @CsvSource({"declare.shop/jobs=queue, other=1, '[shop/jobs]'", "deploy.büro=a.B, other=1, '[büro]'",
      "declare.my_jobs=queue, declare.myjobs=counter, '[myjobs]'"})
  void aNameThatSpringWouldChangeFailsTheStart(String one, String other, String advice) {
    assertThatThrownBy(() -> properties(environment("holdfast." + one, "holdfast." + other)))
        .hasMessageContaining("write the name in brackets, as \"" + advice + "\"");
  }

  @Test
  void filesAreLocationsAndNoValueKeepsAPlaceholder() {
    assertThat(properties(environment("holdfast.tls.key=file:./key.pem")).valueOf(Setting.TLS_KEY))
        .isEqualTo("key.pem");
    assertThatThrownBy(() -> properties(environment("holdfast.data=classpath:data", "holdfast.cluster.join=${PEER}:1",
        "holdfast.declare.jobs=${KIND}", "holdfast.client.key=se${sa}me")))
        .hasMessageContainingAll("holdfast.data: ", "holdfast.cluster.join: ", "PEER", "KIND", "holdfast.client.key: ")
        .hasMessageNotContaining("{sa}");
  }

  @Test
  void aDirectoryThatIsNamedLikeTheLocationIsNotLeftBehind(@TempDir Path directory) throws IOException {
    Skips.assumeMachine(File.separatorChar == '/', "Windows has no such names");
    Files.createDirectories(directory.resolve("file:./volume"));
    assertThatThrownBy(() -> FileLocations.pathOf("holdfast.data", "file:./volume", directory))
        .hasMessageContaining("may have your data");
  }

  @Test
  void anotherHazelcastFailsTheStartUnlessTheClusterIsDeclaredToRunIt() {
    HazelcastDiscovery.requireVersion(properties(environment()), BuildInfoProvider.getBuildInfo().getVersion());
    assertThatThrownBy(() -> HazelcastDiscovery.requireVersion(properties(environment()), "5.5.0"))
        .hasMessageContainingAll("hazelcast.version=5.6.0", "holdfast.hazelcast-version=5.5.0");

    HoldfastProperties declared = properties(environment("holdfast.hazelcast-version=5.5.0"));
    HazelcastDiscovery.requireVersion(declared, "5.5.2");
    assertThatThrownBy(() -> HazelcastDiscovery.requireVersion(declared, "5.7.0"))
        .hasMessageContaining("hazelcast.version=5.5.0");
  }

  @Test
  void theErrorsOfTheHostNameProperties() {
    assertThat(HoldfastProperty.inWordsOfSpring("config: data: cannot use '/a/cluster.name': no data\n"
        + "the default of data: in use\nconfig: give cluster.address and cluster.secretFile, or set inMemory."))
        .isEqualTo("holdfast.data: cannot use '/a/cluster.name': no data\n"
            + "holdfast.data: in use\n"
            + "give holdfast.cluster.address and holdfast.cluster.secret-file, or set holdfast.in-memory.");
  }

  @ParameterizedTest
  @CsvSource({"data=x, data=x, false", "cluster.expect=3, data=x, true", "calls-only=true, data=x, true",
      "cluster.expect=3, cluster.address=a:1, false", "cluster.expect=3, client.addresses=a:1, false"})
  void vertxIsClusteredOnlyIfNothingElseFindsTheOtherNodes(String one, String other, boolean isClustered) {
    assertThat(properties(environment("holdfast." + one, "holdfast." + other)).needsClusteredVertx())
        .isEqualTo(isClustered);
  }

  @Test
  void replicasLookOnlyOnTheirMachineUnlessAFileSaysMore(@TempDir Path directory) throws IOException {
    Config local = HazelcastDiscovery.config(properties(environment("spring.application.name=shop")),
        new DefaultResourceLoader());
    assertThat(local.getClusterName()).isEqualTo("shop");
    assertThat(local.getNetworkConfig().getJoin().getMulticastConfig().isEnabled()).isFalse();
    assertThat(local.getNetworkConfig().getJoin().getTcpIpConfig().getMembers()).allMatch(at -> at.startsWith("127."));
    assertThat(local.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
    assertThatThrownBy(() -> HazelcastDiscovery.config(properties(environment()), new DefaultResourceLoader()))
        .hasMessageContaining("set spring.application.name");

    Path file = directory.resolve("cluster.yaml");
    HoldfastProperties withFile = properties(environment("holdfast.cluster.config-file=" + file));
    assertThatThrownBy(() -> HazelcastDiscovery.config(withFile, new DefaultResourceLoader()))
        .isInstanceOf(StartFailure.class).hasMessageContaining("cluster.yaml");
    Files.writeString(file, "hazelcast:\n  cluster-name: own\n");
    Config own = HazelcastDiscovery.config(withFile, new DefaultResourceLoader());
    assertThat(own.getClusterName()).isEqualTo("own");
    assertThat(own.getProperty("hazelcast.shutdownhook.enabled")).isEqualTo("false");
  }

  @Test
  void theGuideHasValidPropertiesAndTheCodeOfTheExample() throws IOException {
    String guide = Files.readString(Path.of("docs/spring.md"));
    List<String> configuration = Files.readAllLines(EXAMPLE.resolve("HoldfastConfiguration.java"));
    assertThat(configuration).hasSizeLessThanOrEqualTo(15);
    String example = String.join("", configuration) + Files.readString(EXAMPLE.resolve("ShopApplication.java"))
        + Files.readString(EXAMPLE.resolve("OrderService.java"));
    assertThat(blocks("java", guide)).hasSize(3).allSatisfy(code ->
        assertThat(example).containsIgnoringWhitespaces(code));

    assertThat(blocks("yaml", guide)).hasSize(2).allSatisfy(yaml -> {
      StandardEnvironment environment = environment("holdfast.throwing=java.lang.Exception");
      new YamlPropertySourceLoader().load("guide", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
          .forEach(environment.getPropertySources()::addLast);
      settings(environment);
    });
  }

  private static List<String> blocks(String language, String page) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(page).results().map(found -> found.group(1))
        .toList();
  }

  @Test
  void theMetadataForIdesIsCurrent() throws IOException {
    List<String> ofServe = List.of(HoldfastProperty.nameOf(Setting.LOG_LEVELS),
        HoldfastProperty.nameOf(Setting.LOG_FORMAT));
    String health = JsonObject.of("name", "management.health.holdfast.enabled", "type", "java.lang.Boolean",
        "defaultValue", true, "description", "Whether to enable the health indicator of Holdfast.").encode();
    GeneratedFile.check(METADATA, HoldfastProperty.ALL.stream().filter(each -> !ofServe.contains(each.name()))
        .map(each -> "    " + metadataOf(each) + ",\n").collect(Collectors.joining("", "{\n  \"properties\": [\n",
            "    " + health + "\n  ]\n}\n")), SpringPropertiesTest.class);
    assertThat(new JsonObject(Files.readString(METADATA)).getJsonArray("properties")).hasSizeGreaterThan(50);
  }

  private static String metadataOf(HoldfastProperty<?> property) {
    JsonObject entry = JsonObject.of("name", property.name(),
        "type", property.type().getType().toString().replace(", ", ","));
    Object absent = property.absent();
    if (absent != null && !List.of().equals(absent)) {
      entry.put("defaultValue", absent instanceof Duration time ? time.toSeconds() + "s"
          : absent instanceof Enum<?> constant ? constant.name().toLowerCase(Locale.ROOT) : absent);
    }
    return Json.encode(entry.put("description", HoldfastProperty.inWordsOfSpring(property.meaning())));
  }
}

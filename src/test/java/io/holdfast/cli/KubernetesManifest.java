package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.shaded.org.snakeyaml.engine.v2.api.Load;
import com.hazelcast.shaded.org.snakeyaml.engine.v2.api.LoadSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** Reads the Kubernetes example. */
final class KubernetesManifest {
  private static final Path FILE = Path.of("examples/kubernetes/holdfast.yaml");

  private KubernetesManifest() {
  }

  /** Follows keys of maps and positions in lists. */
  static Object at(Object from, Object... path) {
    Object found = from;
    for (Object step : path) {
      found = found instanceof List<?> list ? list.get((int) step) : ((Map<?, ?>) found).get(step);
      assertThat(found).as("%s in %s", step, from).isNotNull();
    }
    return found;
  }

  static Object resource(String kind, String name) {
    try {
      Iterable<Object> all = new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(FILE));
      return StreamSupport.stream(all.spliterator(), false)
          .filter(each -> at(each, "kind").equals(kind) && at(each, "metadata", "name").equals(name)).findFirst()
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Object container() {
    return at(resource("StatefulSet", "holdfast"), "spec", "template", "spec", "containers", 0);
  }

  /** The hosts' file of settings. */
  static String settings() {
    return (String) at(resource("ConfigMap", "holdfast"), "data", "holdfast.json");
  }

  /** The same for a host without the files of the secret. A proxy stands in for TLS. */
  static String settingsWithoutSecrets() {
    JsonObject settings = new JsonObject(settings());
    List.of("tls", "access").forEach(settings::remove);
    settings.getJsonObject("http").put("behindProxy", "http://localhost:7872");
    return settings.encode();
  }

  /** The path that a probe asks for. @param probe such as {@code livenessProbe} */
  static String path(String probe) {
    return (String) at(container(), probe, "httpGet", "path");
  }
}

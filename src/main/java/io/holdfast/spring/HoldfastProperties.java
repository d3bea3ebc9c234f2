package io.holdfast.spring;

import io.holdfast.client.BridgeAddress;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.SettingDescription;
import io.holdfast.server.settings.SettingDescription.Shape;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/** The values of the {@link HoldfastProperty properties} in an application's environment. */
final class HoldfastProperties {
  private final Environment environment;
  private final Binder binder;
  private final Map<Setting, Object> given = new EnumMap<>(Setting.class); // as they would be in JSON
  private final List<Class<? extends Exception>> exceptions = new ArrayList<>();

  /** @throws StartFailure with a line for each property that is unknown or wrong */
  HoldfastProperties(Environment environment, ClassLoader loader) {
    this.environment = environment;
    binder = new Binder(ConfigurationPropertySources.get(environment), this::resolve);
    List<String> problems = new ArrayList<>(UnknownProperties.in(environment));
    for (Setting setting : Setting.values()) {
      attempt(HoldfastProperty.of(setting), () -> read(setting), problems);
    }
    for (HoldfastProperty<?> own : HoldfastProperty.OWN) {
      attempt(own, own == HoldfastProperty.THROWING ? () -> readExceptions(loader, problems) : () -> get(own),
          problems);
    }
    if (!problems.isEmpty()) {
      throw new StartFailure(String.join("\n", problems), null);
    }
  }

  /** Spring's binder would keep a placeholder that it cannot resolve. */
  private Object resolve(Object value) {
    try {
      return value instanceof String text ? environment.resolveRequiredPlaceholders(text) : value;
    } catch (IllegalArgumentException unresolved) { // its message has the whole value
      throw new UnsetPlaceholder(environment.resolvePlaceholders(value.toString()));
    }
  }

  private static final class UnsetPlaceholder extends RuntimeException {
    private static final Pattern NAME = Pattern.compile("\\$\\{[\\w.-]+}");

    UnsetPlaceholder(String text) {
      super(NAME.matcher(text).results().map(MatchResult::group).findFirst().orElse("a placeholder"));
    }
  }

  private static void attempt(HoldfastProperty<?> property, Runnable reading, List<String> problems) {
    try {
      reading.run();
    } catch (UsageException wrong) {
      problems.add(wrong.getMessage());
    } catch (BindException failure) {
      if (!(NestedExceptionUtils.getRootCause(failure) instanceof UnsetPlaceholder unset)) {
        throw failure;
      }
      problems.add(property.name() + ": " + (property == HoldfastProperty.CLIENT_KEY ? "a placeholder"
          : unset.getMessage()) + " has no value; set that variable or property");
    }
  }

  private void readExceptions(ClassLoader loader, List<String> problems) {
    for (String name : get(HoldfastProperty.THROWING)) {
      try {
        exceptions.add(ClassUtils.forName(name, loader).asSubclass(Exception.class));
      } catch (ClassNotFoundException | ClassCastException e) {
        problems.add(UsageException.of(HoldfastProperty.THROWING.name(), name,
            "use the full name of an exception class of the application").getMessage());
      }
    }
  }

  private void read(Setting setting) {
    SettingDescription described = new SettingDescription(setting);
    HoldfastProperty<?> property = HoldfastProperty.of(setting);
    Object bound = setting == Setting.DECLARE || setting == Setting.DEPLOY ? listOrMap(property) : bound(property);
    if (bound != null) {
      Object value = bound instanceof Duration time ? (Object) time.toMillis()
          : bound instanceof DataSize size ? (Object) size.toBytes()
          : described.shape() == Shape.QUOTAS ? ((List<?>) bound).stream().map(HoldfastProperties::quota).toList()
          : described.shape() == Shape.LISTENER && bound.equals("false") ? HoldfastProperty.OFF // as YAML reads it
          : FileLocations.SETTINGS.contains(setting) ? path(property, (String) bound) : bound;
      described.check(value, property.name());
      given.put(setting, value);
    }
  }

  private static String path(HoldfastProperty<?> property, String location) {
    return location == null ? null : FileLocations.pathOf(property.name(), location, Path.of("").toAbsolutePath());
  }

  private String path(HoldfastProperty<String> property) {
    return path(property, get(property));
  }

  /** Items of the form {@code NAME=…} can also be the entries of a map. */
  private Object listOrMap(HoldfastProperty<?> property) {
    ObjectNames.requireAsWritten(property.name(), environment);
    try {
      Object list = bound(property);
      if (list != null) {
        return list;
      }
    } catch (BindException failure) {
      if (!(failure.getCause() instanceof UnboundConfigurationPropertiesException)) { // as for a key in brackets
        throw failure;
      }
    }
    return binder.bind(property.name(), Bindable.mapOf(String.class, String.class)).map(byName ->
        byName.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList()).orElse(null);
  }

  /** What is no number stays a text, so that the check of the setting names it. */
  private static Map<Object, Object> quota(Object bound) {
    Map<Object, Object> quota = new LinkedHashMap<>((Map<?, ?>) bound);
    for (String limit : List.of("objects", "items", "bytes")) {
      try {
        quota.computeIfPresent(limit, (same, text) -> limit.equals("bytes") ? DataSize.parse((String) text).toBytes()
            : Long.parseLong((String) text));
      } catch (IllegalArgumentException noNumber) {
        continue;
      }
    }
    return quota;
  }

  /** An empty text counts as none, as in {@code ${POD_IP:}}. */
  private <T> T bound(HoldfastProperty<T> property) {
    T value = binder.bind(property.name(), property.type()).orElse(null);
    return "".equals(value) ? null : value;
  }

  /** For a property that is no setting of the host. */
  @SuppressWarnings("unchecked") // its default has its type
  <T> T get(HoldfastProperty<T> property) {
    T value = bound(property);
    return value != null ? value : (T) property.absent();
  }

  /** Null unless it is given. */
  Object valueOf(Setting setting) {
    return given.get(setting);
  }

  List<Class<? extends Exception>> exceptions() {
    return exceptions;
  }

  /** No default, with which unrelated applications on one machine would form one cluster. */
  String clusterNameOnThisMachine() {
    String name = valueOf(Setting.CLUSTER_NAME) instanceof String given ? given
        : environment.getProperty("spring.application.name");
    if (name == null) {
      throw new StartFailure("replicas on one machine find each other by their name; set spring.application.name, or "
          + "for several machines holdfast.cluster.config-file", null);
    }
    return name;
  }

  boolean callsOnly() {
    return get(HoldfastProperty.CALLS_ONLY) || !get(HoldfastProperty.CLIENT_ADDRESSES).isEmpty();
  }

  /** Whether the application has other nodes, and no addresses at which to find them. */
  boolean needsClusteredVertx() {
    return callsOnly() ? get(HoldfastProperty.CLIENT_ADDRESSES).isEmpty() : !given.containsKey(Setting.CLUSTER)
        && (given.containsKey(Setting.CLUSTER_EXPECT) || given.containsKey(Setting.CLUSTER_CONFIG));
  }

  /** The config of the {@code HostVerticle}. It lacks what a {@link ProvidedVertx} has applied. */
  JsonObject hostConfig(boolean isVertxProvided) {
    JsonObject config = new JsonObject();
    for (Setting setting : Setting.values()) {
      Object value = new SettingDescription(setting).shape() == Shape.LISTENER
          ? given.getOrDefault(setting, HoldfastProperty.OFF) : given.get(setting);
      boolean isOfVertx = setting == Setting.EVENT_LOOPS
          || (setting == Setting.CLUSTER_CONFIG || setting == Setting.CLUSTER_EVENT_BUS_PORT) && needsClusteredVertx();
      if (value != null && !(isOfVertx && isVertxProvided)) {
        put(config, setting.key(), value);
      }
    }
    return config;
  }

  static void put(JsonObject object, String key, Object value) {
    String[] parts = key.split("\\.", 2);
    if (parts.length == 1) {
      object.put(key, value);
    } else {
      JsonObject inner = object.getJsonObject(parts[0], new JsonObject());
      put(inner, parts[1], value);
      object.put(parts[0], inner);
    }
  }

  /** Where the client connects; empty if it uses its Vert.x. Reads the key's file. */
  Optional<BridgeAddress> bridge() {
    String addresses = String.join(",", get(HoldfastProperty.CLIENT_ADDRESSES));
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    try {
      BridgeAddress address = withKey(addresses);
      String user = get(HoldfastProperty.CLIENT_USER);
      String trust = path(HoldfastProperty.CLIENT_TRUST);
      address = user == null ? address : address.withUser(user);
      address = trust == null ? address : address.withTrust(trust);
      return Optional.of(withCertificate(address));
    } catch (IllegalArgumentException | UncheckedIOException | UsageException wrong) {
      throw new StartFailure("holdfast.client: " + wrong.getMessage(), null);
    }
  }

  private BridgeAddress withKey(String addresses) {
    String key = get(HoldfastProperty.CLIENT_KEY);
    String file = path(HoldfastProperty.CLIENT_KEY_FILE);
    if (key == null && file == null) {
      key = environment.getProperty("HOLDFAST_AUTHKEY");
    }
    if ((key == null) == (file == null)) {
      throw new IllegalArgumentException("the client needs one key; set either key-file or key");
    }
    return key != null ? BridgeAddress.of(addresses, key) : BridgeAddress.of(addresses, Path.of(file));
  }

  private BridgeAddress withCertificate(BridgeAddress address) {
    String certificate = path(HoldfastProperty.CLIENT_CERTIFICATE);
    String key = path(HoldfastProperty.CLIENT_CERTIFICATE_KEY);
    if ((certificate == null) != (key == null)) {
      throw new IllegalArgumentException("a certificate needs its key; set both certificate and certificate-key");
    }
    return certificate == null ? address : address.withCertificate(certificate, key);
  }
}

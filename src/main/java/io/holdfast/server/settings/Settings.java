package io.holdfast.server.settings;

import io.holdfast.host.Quota;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.PermittedOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of one start. The command line overrides the configuration file, which overrides the defaults. Each
 * setting knows where its value came from, so that errors can name the place.
 */
@ApiStatus.Internal
public final class Settings {
  private final Map<Setting, Object> values = new EnumMap<>(Setting.class);
  private final Map<Setting, String> sources = new EnumMap<>(Setting.class);
  private final List<UsageException> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private String clusterHost = "127.0.0.1";
  private Embedding embedding; // null in serve

  /**
   * The application that deploys a host as a verticle.
   *
   * @param loader finds the classes that the settings name
   * @param isClustered whether its Vert.x instance is
   */
  public record Embedding(ClassLoader loader, boolean isClustered) {
  }

  private Settings() {
    for (Setting setting : Setting.values()) {
      put(setting, setting.absent(), ofDefault(setting));
    }
  }

  public static Settings defaults() {
    return new Settings();
  }

  /** The settings of a file, with its problems and warnings. @param shown the file as the user named it */
  public static Settings ofFile(Path file, String shown) {
    Settings settings = new Settings();
    new SettingsFile(settings, shown).read(file);
    return settings;
  }

  /** The settings in a verticle's config and arguments. One that only a process can apply is a problem. */
  public static Settings ofVerticle(JsonObject config, List<VoterForm.Argument> arguments, Embedding embedding) {
    Settings settings = new Settings();
    settings.embedding = embedding;
    new SettingsFile(settings, "config").read(() -> config.toBuffer().getBytes());
    for (Setting setting : List.of(Setting.EVENT_LOOPS, Setting.LOG_LEVELS, Setting.LOG_FORMAT, Setting.CLUSTER_CONFIG,
        Setting.CLUSTER_EVENT_BUS_PORT)) {
      if (!Objects.equals(settings.value(setting), setting.absent())) {
        settings.problem(new UsageException(settings.source(setting) + ": a HostVerticle cannot apply this; remove it, "
            + "and set it where your application configures Vert.x and its log"));
        settings.forget(setting);
      }
    }
    VoterForm.apply(settings, arguments);
    return settings;
  }

  /** Empty in {@code holdfast serve}. */
  public Optional<Embedding> embedding() {
    return Optional.ofNullable(embedding);
  }

  public ClassLoader classLoader() {
    return embedding().map(Embedding::loader).orElse(Settings.class.getClassLoader());
  }

  boolean isOnClusteredVertx() {
    return embedding != null && embedding.isClustered;
  }

  /** Adds an error of the file. It is reported with all others. */
  public void problem(UsageException problem) {
    problems.add(problem);
  }

  /** The errors of the file. */
  public List<UsageException> problems() {
    return List.copyOf(problems);
  }

  /** Adds a line for the user about a setting that works, but should be written in another way. */
  public void warn(String line) {
    warnings.add(line);
  }

  /** The address of this machine in a {@link ClusterWithoutLog}. */
  String clusterHost() {
    return clusterHost;
  }

  public void clusterHost(String host) {
    clusterHost = host;
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Takes a value from the command line; null if the option was not given. */
  public void override(Setting setting, Object value, String option) {
    if (value != null) {
      put(setting, value, option);
    }
  }

  /** Restores the default. */
  public void forget(Setting setting) {
    put(setting, setting.absent(), ofDefault(setting));
  }

  void put(Setting setting, Object value, String source) {
    values.put(setting, value);
    sources.put(setting, source);
  }

  /** These settings, with the values of others except for the given ones. */
  public Settings keeping(Settings others, Set<Setting> except) {
    for (Setting setting : Setting.values()) {
      if (!except.contains(setting)) {
        put(setting, others.value(setting), others.source(setting));
      }
    }
    return this;
  }

  /** Where the value came from: an option, or a file and key. */
  public String source(Setting setting) {
    return sources.get(setting);
  }

  /** Whether somebody chose the value: it is not the default. */
  public boolean isGiven(Setting setting) {
    return !sources.get(setting).equals(ofDefault(setting));
  }

  private static String ofDefault(Setting setting) {
    return "the default of " + setting.key();
  }

  /** The value as the setting's kind gives it. */
  public Object value(Setting setting) {
    return values.get(setting);
  }

  public String text(Setting setting) {
    return (String) values.get(setting);
  }

  @SuppressWarnings("unchecked") // the kind of the setting admits lists of texts only
  public List<String> texts(Setting setting) {
    return (List<String>) values.get(setting);
  }

  @SuppressWarnings("unchecked") // as above
  public List<Quota> quotas() {
    return (List<Quota>) values.get(Setting.QUOTAS);
  }

  public List<PermittedOptions> permitted(Setting setting) {
    return texts(setting).stream().map(text -> new PermittedOptions().setAddressRegex(text)).toList();
  }

  public boolean flag(Setting setting) {
    return (Boolean) values.get(setting);
  }

  public long whole(Setting setting) {
    return (Long) values.get(setting);
  }

  public int count(Setting setting) {
    return Math.toIntExact(whole(setting));
  }

  /** The address to listen at; empty if the setting is {@code off}. */
  public Optional<Endpoint> listening(Setting setting) {
    return Endpoint.listening(text(setting), source(setting));
  }
}

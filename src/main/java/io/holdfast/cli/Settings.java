package io.holdfast.cli;

import io.holdfast.host.Quota;
import io.vertx.ext.bridge.PermittedOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of one start. The command line overrides the configuration file, which overrides the defaults. Each
 * setting knows where its value came from, so that errors can name the place.
 */
final class Settings {
  private final Map<Setting, Object> values = new EnumMap<>(Setting.class);
  private final Map<Setting, String> sources = new EnumMap<>(Setting.class);
  private final List<UsageException> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final FormerLimits formerLimits = new FormerLimits();
  private String formerClusterHost = "127.0.0.1";

  private Settings() {
    for (Setting setting : Setting.values()) {
      put(setting, setting.absent(), ofDefault(setting));
    }
  }

  static Settings defaults() {
    return new Settings();
  }

  /** The settings of a file, with its problems and warnings. @param shown the file as the user named it */
  static Settings ofFile(Path file, String shown) {
    Settings settings = new Settings();
    new SettingsFile(settings, shown).read(file);
    return settings;
  }

  /** Adds an error of the file. It is reported with all others. */
  void problem(UsageException problem) {
    problems.add(problem);
  }

  /** The errors of the file. */
  List<UsageException> problems() {
    return List.copyOf(problems);
  }

  /** Adds a line for the user about a setting that works, but should be written in another way. */
  void warn(String line) {
    warnings.add(line);
  }

  /** The address of this machine that version 0.1 gave beside {@code --cluster FILE}. */
  String formerClusterHost() {
    return formerClusterHost;
  }

  void formerClusterHost(String host) {
    formerClusterHost = host;
  }

  FormerLimits formerLimits() {
    return formerLimits;
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Takes a value from the command line; null if the option was not given. */
  void override(Setting setting, Object value, String option) {
    if (value != null) {
      put(setting, value, option);
    }
  }

  /** Restores the default. */
  void forget(Setting setting) {
    put(setting, setting.absent(), ofDefault(setting));
  }

  void put(Setting setting, Object value, String source) {
    values.put(setting, value);
    sources.put(setting, source);
  }

  /** These settings, with the values of others except for the given ones. */
  Settings keeping(Settings others, Set<Setting> except) {
    for (Setting setting : Setting.values()) {
      if (!except.contains(setting)) {
        put(setting, others.value(setting), others.source(setting));
      }
    }
    return this;
  }

  /** Where the value came from: an option, or a file and key. */
  String source(Setting setting) {
    return sources.get(setting);
  }

  /** Whether somebody chose the value: it is not the default. */
  boolean isGiven(Setting setting) {
    return !sources.get(setting).equals(ofDefault(setting));
  }

  private static String ofDefault(Setting setting) {
    return "the default of " + setting.key();
  }

  /** The value as the setting's kind gives it. */
  Object value(Setting setting) {
    return values.get(setting);
  }

  String text(Setting setting) {
    return (String) values.get(setting);
  }

  @SuppressWarnings("unchecked") // the kind of the setting admits lists of texts only
  List<String> texts(Setting setting) {
    return (List<String>) values.get(setting);
  }

  @SuppressWarnings("unchecked") // as above
  List<Quota> quotas() {
    return (List<Quota>) values.get(Setting.QUOTAS);
  }

  List<PermittedOptions> permitted(Setting setting) {
    return texts(setting).stream().map(text -> new PermittedOptions().setAddressRegex(text)).toList();
  }

  boolean flag(Setting setting) {
    return (Boolean) values.get(setting);
  }

  long whole(Setting setting) {
    return (Long) values.get(setting);
  }

  int count(Setting setting) {
    return Math.toIntExact(whole(setting));
  }

  /** The address to listen at; empty if the setting is {@code off}. */
  Optional<Endpoint> listening(Setting setting) {
    return Endpoint.listening(text(setting), source(setting));
  }
}

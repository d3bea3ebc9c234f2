package io.holdfast.cli;

import io.holdfast.access.BadUsersFile;
import io.holdfast.access.UsersReload;
import io.holdfast.http.HttpOptions;
import io.holdfast.object.ObjectType;
import io.holdfast.python.Template;
import io.holdfast.types.BuiltInTypes;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a host is started with, read before anything starts. All errors are reported together. */
final class ServeInput {
  private final Settings settings;
  private final Terminal terminal;
  private final List<UsageException> problems;
  /** With the types of those that are deployed. */
  private final Map<Declaration, Optional<ObjectType>> declared = new LinkedHashMap<>();
  private final List<Template> templates = new ArrayList<>();
  private Optional<ClusterSettings> cluster = Optional.empty();
  private Optional<UsersReload> users = Optional.empty();

  private ServeInput(Settings settings, Terminal terminal) {
    this.settings = settings;
    this.terminal = terminal;
    problems = new ArrayList<>(settings.problems());
  }

  /** Changes nothing on the disk. @throws UsageException with a line for each error */
  static ServeInput read(Settings settings, Terminal terminal) {
    ServeInput input = new ServeInput(settings, terminal);
    input.read();
    if (!input.problems.isEmpty()) {
      throw UsageException.all(input.problems);
    }
    return input;
  }

  Map<Declaration, Optional<ObjectType>> declared() {
    return declared;
  }

  List<Template> templates() {
    return templates;
  }

  Optional<ClusterSettings> cluster() {
    return cluster;
  }

  Optional<UsersReload> users() {
    return users;
  }

  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (UsageException problem) {
      problems.add(problem);
    }
  }

  private <T> Optional<T> attempt(Supplier<Optional<T>> reading) {
    try {
      return reading.get();
    } catch (UsageException problem) {
      problems.add(problem);
      return Optional.empty();
    }
  }

  private void read() {
    attempt(() -> requirePem(Setting.TLS_CERTIFICATE, "TLS needs both files", Setting.TLS_KEY));
    attempt(() -> requirePem(Setting.TLS_KEY, "TLS needs both files", Setting.TLS_CERTIFICATE));
    attempt(() -> requirePem(Setting.TLS_CLIENT_CA, "client certificates need TLS", Setting.TLS_CERTIFICATE,
        Setting.TLS_KEY));
    attempt(() -> settings.listening(Setting.HTTP).ifPresent(this::requireSafeHttp));
    cluster = attempt(() -> ClusterSettings.of(settings, terminal));
    attempt(() -> Optional.of(new DeployedClasses(settings.texts(Setting.CLASSPATH),
        settings.source(Setting.CLASSPATH), terminal))).ifPresent(classes ->
            settings.texts(Setting.DEPLOY).forEach(text -> attempt(() -> deploy(text, classes))));
    settings.texts(Setting.DECLARE).forEach(text -> attempt(() -> declare(text)));
    requireTypesOfTemplates();
    attempt(() -> AuthKey.check(terminal, settings.text(Setting.AUTHKEY_FILE), settings.source(Setting.AUTHKEY_FILE),
        terminal.resolve(settings.text(Setting.DATA))));
    users = attempt(() -> Optional.ofNullable(settings.text(Setting.ACCESS_USERS)).map(this::openUsers));
  }

  private void deploy(String text, DeployedClasses classes) {
    Declaration declaration = Declaration.parse(text, "CLASS", settings.source(Setting.DEPLOY));
    ObjectType type = classes.type(declaration);
    declared.put(declaration, Optional.of(type));
    templates.add(declaration.template(type.name()));
  }

  private void declare(String text) {
    Declaration declaration = Declaration.parse(text, "TYPE", settings.source(Setting.DECLARE));
    declared.put(declaration, Optional.empty());
    templates.add(declaration.template(declaration.kind()));
  }

  private UsersReload openUsers(String file) {
    try {
      return new UsersReload(terminal.resolve(file), file);
    } catch (BadUsersFile bad) {
      throw new UsageException(settings.source(Setting.ACCESS_USERS) + ": " + bad.getMessage());
    }
  }

  /**
   * The types of the host, known before the start because the journal checks its content against them. If two deployed
   * classes have the same type name, the second is refused later, when its object is made.
   */
  List<ObjectType> types() {
    List<ObjectType> types = new ArrayList<>(BuiltInTypes.all());
    Set<String> names = new HashSet<>();
    types.forEach(type -> names.add(type.name()));
    declared.values().stream().flatMap(Optional::stream).filter(type -> names.add(type.name())).forEach(types::add);
    return types;
  }

  /** The type of one object is checked when that is made: another host of the cluster may have both. */
  private void requireTypesOfTemplates() {
    Set<String> known = types().stream().map(ObjectType::name).collect(Collectors.toCollection(TreeSet::new));
    declared.forEach((declaration, deployed) -> {
      if (!declaration.isOneObject() && deployed.isEmpty() && !known.contains(declaration.kind())) {
        problems.add(declaration.refused("no type is called '" + declaration.kind() + "'; there are "
            + String.join(", ", known)));
      }
    });
  }

  /** Requires that the file, if one is given, can be read, and that the other settings are given, too. */
  private void requirePem(Setting setting, String why, Setting... others) {
    String file = settings.text(setting);
    if (file == null) {
      return;
    }
    if (Stream.of(others).anyMatch(other -> settings.text(other) == null)) {
      throw UsageException.unusable(settings.source(setting), file, why + "; give "
          + Stream.of(others).map(Setting::key).collect(Collectors.joining(" and ")) + " as well");
    }
    if (!Files.isReadable(terminal.resolve(file))) {
      throw UsageException.unusable(settings.source(setting), file,
          "no such file, or it cannot be read; give a PEM file");
    }
  }

  /** Others could read what is sent over plain HTTP beyond this machine, also the cookie of whoever signs in. */
  private void requireSafeHttp(Endpoint at) {
    String source = settings.source(Setting.HTTP);
    if (settings.text(Setting.TLS_KEY) != null || settings.text(Setting.HTTP_PROXY) != null) {
      return;
    }
    try {
      new HttpOptions(new byte[1]).setAddress(at.host(), at.port()).refusal().ifPresent(why -> {
        throw UsageException.unusable(source, at, why + "; give " + Setting.TLS_CERTIFICATE.key() + " and "
            + Setting.TLS_KEY.key() + ", or " + Setting.HTTP_PROXY.key() + ", or listen at 127.0.0.1");
      });
    } catch (UnknownHostException e) {
      throw UsageException.unusable(source, at, "this host name has no address; give an address of this machine");
    }
  }
}

package io.holdfast.server;

import io.holdfast.access.BadUsersFile;
import io.holdfast.access.NamePattern;
import io.holdfast.access.UsersReload;
import io.holdfast.actor.Actors;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.objects.CreateOptions;
import io.holdfast.host.objects.TrialCreation;
import io.holdfast.http.HttpOptions;
import io.holdfast.object.ObjectType;
import io.holdfast.python.Template;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.Declaration;
import io.holdfast.server.settings.DeployedClasses;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.OtherKeys;
import io.holdfast.server.settings.PermissionSpelling;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.TlsFiles;
import io.holdfast.server.settings.UsageException;
import io.holdfast.server.settings.VoterForm;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a host is started with, read before anything starts. All errors are reported together. */
@ApiStatus.Internal
public final class ServeInput {
  private final Settings settings;
  private final Terminal terminal;
  private final List<UsageException> problems;
  /** With the types of those that are deployed. */
  private final Map<Declaration, Optional<ObjectType>> declared = new LinkedHashMap<>();
  private final List<Template> templates = new ArrayList<>();
  private final List<ObjectType> builtIn = BuiltInTypes.all();
  private final Map<String, ObjectType> typesByName = new TreeMap<>();
  private Optional<Actors> actors = Optional.empty();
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
    return input.withoutProblems();
  }

  /** As {@link #read}, and reports what else a start would find. */
  public static void check(Settings settings, Terminal terminal) {
    ServeInput input = new ServeInput(settings, terminal);
    input.read();
    input.requireTypesOfObjects();
    input.attempt(input::requireDataDirectory);
    input.watchSpelling(settings::warn);
    input.problems.forEach(problem -> problem.mayPassIf(false));
    input.withoutProblems();
  }

  private ServeInput withoutProblems() {
    if (!problems.isEmpty()) {
      throw UsageException.all(problems);
    }
    return this;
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

  /** Warns of misspelt permissions, now and whenever the file of users has changed. */
  void watchSpelling(Consumer<String> warn) {
    users.ifPresent(reload -> {
      PermissionSpelling spelling = new PermissionSpelling(types(), typesOfActors());
      reload.watch(file -> spelling.warnings(file, settings.text(Setting.ACCESS_USERS)).forEach(warn));
    });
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
    try (TlsFiles files = new TlsFiles(settings, terminal)) {
      readTls(files);
    }
    attempt(() -> settings.listening(Setting.BRIDGE));
    attempt(() -> settings.listening(Setting.PYTHON));
    if (!settings.text(Setting.HTTP).equals("off")) {
      attempt(() -> setNamedObjects(new HttpOptions(new byte[1]), settings));
      attempt(() -> setProxy(new HttpOptions(new byte[1]), settings));
    }
    attempt(() -> settings.listening(Setting.HTTP).ifPresent(this::requireSafeHttp));
    cluster = attempt(() -> ClusterSettings.of(settings, terminal));
    attempt(() -> Optional.of(new DeployedClasses(settings.texts(Setting.CLASSPATH),
        settings.source(Setting.CLASSPATH), terminal, settings.classLoader()))).ifPresent(classes -> {
          settings.texts(Setting.DEPLOY).forEach(text -> attempt(() -> deploy(text, classes)));
          settings.texts(Setting.ACTORS).forEach(name -> attempt(() -> addActors(name.strip(), classes)));
          settings.texts(Setting.TASKS).forEach(text -> attempt(() -> addTasks(text.strip(), classes)));
        });
    settings.texts(Setting.DECLARE).forEach(text -> attempt(() -> declare(text)));
    types().forEach(type -> typesByName.put(type.name(), type));
    requireTypesOfTemplates();
    tryDeclarations();
    attempt(() -> AuthKey.check(terminal, settings.text(Setting.AUTHKEY_FILE), settings.source(Setting.AUTHKEY_FILE),
        terminal.resolve(settings.text(Setting.DATA))));
    attempt(() -> Optional.of(OtherKeys.of(settings, terminal)));
    users = attempt(() -> Optional.ofNullable(settings.text(Setting.ACCESS_USERS)).map(this::openUsers));
  }

  private void readTls(TlsFiles files) {
    int before = problems.size();
    attempt(() -> requirePem(Setting.TLS_CERTIFICATE, "TLS needs both files", Setting.TLS_KEY));
    attempt(() -> requirePem(Setting.TLS_KEY, "TLS needs both files", Setting.TLS_CERTIFICATE));
    if (problems.size() == before && settings.text(Setting.TLS_KEY) != null) {
      attempt(() -> {
        files.requireCertificates(Setting.TLS_CERTIFICATE);
        files.requireKeyOfCertificate();
      });
    }
    if (settings.text(Setting.TLS_CLIENT_CA) != null) {
      attempt(() -> {
        requirePem(Setting.TLS_CLIENT_CA, "client certificates need TLS", Setting.TLS_CERTIFICATE, Setting.TLS_KEY);
        files.requireCertificates(Setting.TLS_CLIENT_CA);
      });
    }
  }

  /** @throws UsageException if the setting is wrong */
  static void setNamedObjects(HttpOptions options, Settings settings) {
    try {
      options.setNamedObjects(settings.texts(Setting.HTTP_METRICS_OBJECTS).stream().map(NamePattern::new).toList());
    } catch (BadUsersFile bad) {
      throw new UsageException(settings.source(Setting.HTTP_METRICS_OBJECTS) + ": " + bad.getMessage());
    }
  }

  /** @throws UsageException if the setting is wrong */
  static void setProxy(HttpOptions options, Settings settings) {
    try {
      Optional.ofNullable(settings.text(Setting.HTTP_PROXY)).ifPresent(options::setBehindProxy);
    } catch (IllegalArgumentException e) {
      throw new UsageException(settings.source(Setting.HTTP_PROXY) + ": " + e.getMessage());
    }
  }

  private void requireDataDirectory() {
    Path data = terminal.resolve(settings.text(Setting.DATA)).toAbsolutePath();
    Path there = data;
    while (there.getParent() != null && !Files.exists(there)) {
      there = there.getParent();
    }
    boolean writes = !there.equals(data) || !settings.flag(Setting.IN_MEMORY);
    if (!Files.isDirectory(there) || writes && !Files.isWritable(there)) {
      throw UsageException.unusable(settings.source(Setting.DATA), data, UsageException.shown(there)
          + (Files.isDirectory(there) ? " cannot be written" : " is not a directory")
          + "; give a directory that this user can write");
    }
  }

  private void deploy(String text, DeployedClasses classes) {
    Declaration declaration = Declaration.parse(text, "CLASS", settings.source(Setting.DEPLOY));
    ObjectType type = classes.type(declaration);
    declared.put(declaration, Optional.of(type));
    templates.add(declaration.template(type.name()));
  }

  private void addActors(String name, DeployedClasses classes) {
    actors = Optional.of(classes.actors(actors.orElseGet(Actors::of), name, settings.source(Setting.ACTORS)));
  }

  private void addTasks(String text, DeployedClasses classes) {
    actors = Optional.of(classes.tasks(actors.orElseGet(Actors::of), text, settings.source(Setting.TASKS)));
  }

  /** The classes of actors. They have been checked. */
  Optional<Actors> actors() {
    return actors;
  }

  private List<String> typesOfActors() {
    return actors.isEmpty() ? List.of() : actors.get().types();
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
   * classes have the same type name, the second is left out.
   */
  List<ObjectType> types() {
    List<ObjectType> types = new ArrayList<>(builtIn);
    Set<String> names = new HashSet<>();
    types.forEach(type -> names.add(type.name()));
    declared.values().stream().flatMap(Optional::stream).filter(type -> names.add(type.name())).forEach(types::add);
    return types;
  }

  private Optional<ObjectType> typeOf(Declaration declaration) {
    return declared.get(declaration).or(() -> Optional.ofNullable(typesByName.get(declaration.kind())));
  }

  private UsageException unknownType(Declaration declaration, String more) {
    return declaration.refused("no type is called '" + declaration.kind() + "'; there are "
        + String.join(", ", typesByName.keySet()) + more);
  }

  /** The type of one object is checked when that is made: a worker or another host of the cluster may have it. */
  private void requireTypesOfTemplates() {
    List<String> ofActors = typesOfActors();
    for (Declaration declaration : declared.keySet()) {
      if (typeOf(declaration).isEmpty() && ofActors.contains(declaration.kind())) {
        attempt(() -> requireKey(declaration));
      } else if (typeOf(declaration).isEmpty() && !declaration.isOneObject()) {
        problems.add(unknownType(declaration, ofActors.isEmpty() ? "" : ", and the actors "
            + String.join(", ", ofActors)));
      }
    }
  }

  private static void requireKey(Declaration declaration) {
    String type = declaration.kind();
    if (declaration.template(type).parameters().isEmpty() || !declaration.options().entries().isEmpty()) {
      throw declaration.refused(type + " is a type of actors, which have a key and no options; declare 'get_" + type
          + "({0})=" + type + "', or nothing: their first call makes them");
    }
  }

  /** No worker can attach to a host before it has made its objects. So only a cluster may have more types by then. */
  private void requireTypesOfObjects() {
    for (Declaration declaration : declared.keySet()) {
      if (!declaration.isOneObject() || typeOf(declaration).isPresent()
          || typesOfActors().contains(declaration.kind())) {
        continue;
      }
      if (settings.text(Setting.CLUSTER) == null) {
        problems.add(unknownType(declaration, ". For a class of your own use deploy; the objects of workers are "
            + "created by clients, after the start"));
      } else {
        settings.warn(unknownType(declaration, ". The start fails unless another host of the cluster or a worker "
            + "offers it").getMessage());
      }
    }
  }

  private void tryDeclarations() {
    Map<String, String> typesOfObjects = new HashMap<>();
    for (Declaration declaration : declared.keySet()) {
      typeOf(declaration).ifPresent(type -> attempt(() -> {
        Class<?> first = typesByName.get(type.name()).model().declaration();
        if (first != type.model().declaration()) {
          throw declaration.refused("the type '" + type.name() + "' is already declared by " + first.getName()
              + "; rename the class");
        }
        String other = declaration.isOneObject() ? typesOfObjects.putIfAbsent(declaration.name(), type.name()) : null;
        if (other != null && !other.equals(type.name())) {
          throw declaration.refused("'" + declaration.name() + "' is declared as a " + other + ", too; keep one");
        }
        tryOptions(declaration, type);
      }));
    }
  }

  private void tryOptions(Declaration declaration, ObjectType type) {
    try {
      if (!declaration.isOneObject()) { // its callers may add options, and the host starts in any case
        TrialCreation.unknownOptions(type, declaration.options()).forEach(option -> settings.warn(declaration.refused(
            "a " + type.name() + " has no option '" + option + "', so Python's calls will fail; 'holdfast call \"\" "
                + "types' lists the options").getMessage()));
        if (hasJournal() && !declaration.template(type.name()).fresh()) {
          CreateOptions.of(type.name(), declaration.options()).refuseUnchosenMemory(type);
        }
        return;
      }
      DictValue complete = TrialCreation.options(type, declaration.options(), hasJournal());
      if (builtIn.contains(type)) {
        type.create(complete); // the constructor of a deployed class might change something
      }
    } catch (HoldfastException refused) {
      throw declaration.refused(refused.getMessage());
    }
  }

  /** Whether this host stores objects, or the voters of its cluster do. */
  private boolean hasJournal() {
    return cluster.filter(ClusterSettings::hasNoJournal).isEmpty() && (!settings.flag(Setting.IN_MEMORY)
        || settings.text(Setting.CLUSTER) != null || VoterForm.isIncomplete(settings));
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
      throw UsageException.unusable(settings.source(setting), file, Files.exists(terminal.resolve(file))
          ? "permission denied; let the user or the group of the host read it"
          : "no such file, or it cannot be read; give a PEM file");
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
      throw UsageException.unusable(source, at, "this host name has no address; give an address of this machine")
          .mayPassIf(Endpoint.isOutage(e));
    }
  }
}

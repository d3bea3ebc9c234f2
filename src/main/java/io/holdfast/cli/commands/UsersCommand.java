package io.holdfast.cli.commands;

import io.holdfast.access.BadUsersFile;
import io.holdfast.access.Decision;
import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UsersFile;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.HostOperations;
import io.holdfast.host.routing.OwnOperations;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.PermissionSpelling;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.RandomBytes;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "users", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Manage users, each with their own key, tokens and permissions.",
      "They are stored in the file of the setting access.users. A running host applies changes within a second; "
          + "see docs/access.md."
    },
    subcommands = {UsersCommand.Add.class, UsersCommand.Ls.class, UsersCommand.Rm.class, UsersCommand.Allow.class,
        UsersCommand.Deny.class, UsersCommand.CheckCall.class, TokenCommands.MakeToken.class,
        TokenCommands.ListTokens.class, TokenCommands.RevokeTokens.class},
    synopsisSubcommandLabel = "COMMAND",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast users add ana --key-file ana.key        add a user and write her key to a file",
      "  holdfast users add shop --call 'cart/*'          add a user who may call the operations of carts",
      "  holdfast users allow ana 'orders/*' put reads    allow put and all reading operations on orders/…",
      "  holdfast users allow ana jobs '*' --type queue   allow everything on jobs, if it is a queue",
      "  holdfast users check ana orders/1 put            ask whether a call is allowed, and why",
      "  holdfast users deny ana 'orders/*' put           withdraw a permission",
      "  holdfast users token ana --name ci --expires 90d print a new bearer token for HTTP",
      "  holdfast users revoke ana ci                     revoke that token",
      "  holdfast users ls                                list users and permissions",
      "  holdfast users rm ana                            remove a user and close her connections",
      "",
      "Exit codes: 0 success, or allowed; 1 denied, no such user, permission or token, or the user or token exists "
          + "already; 2 bad usage, or a file cannot be used."
    })
@ApiStatus.Internal
public final class UsersCommand implements CliCommand {
  private static final int KEY_BYTES = 32;
  private static final String NOTE_ON_ALL = "note: the permission for all operations (*, or --allow) includes drop, "
      + "and mend_state and revert_actor, which set any state of an actor; " + Permission.OWN + " (or --call) allows "
      + "only the operations of its class";

  @Override
  public Future<Integer> run(Terminal terminal) {
    throw new UsageException("users: give a command: add, ls, rm, allow, deny, check, token, tokens or revoke; see "
        + "'holdfast users --help'");
  }

  /**
   * The words by which a permission allows this operation on this object. A name such as revert_actor or create means
   * the host's operation here, although a class may have an operation of that name, too.
   */
  private static List<String> wordsFor(String object, String asked) {
    String operation = Permission.operationOf(asked);
    OperationModel ofHost = operation.equals("list") ? null : TypeModel.of(HostOperations.class).find(operation);
    return object.isEmpty() || operation.equals(Permission.READS) || !OwnOperations.include(operation)
        || ofHost != null && !ofHost.parameters().isEmpty() ? List.of(asked) : List.of(asked, Permission.OWN);
  }

  /**
   * Adds {@code check_in} to {@code checkIn}. Java's methods are called in snake case and Python's as they are written,
   * and this command does not know the class. A method's name never grants an operator's act, such as revert_actor.
   */
  private static List<String> withWireNames(String pattern, List<String> operations) {
    return operations.stream().flatMap(asked -> {
      String method = Permission.operationOf(asked);
      String onWire = Names.snakeCase(method) + asked.substring(method.length());
      boolean isMeant = method.matches("[a-z]\\w*")
          && (pattern.isEmpty() || wordsFor(pattern, onWire).contains(Permission.OWN));
      return isMeant ? Stream.of(onWire, asked) : Stream.of(asked);
    }).distinct().toList();
  }

  /** Says what a star includes, if one of the permissions has one and may cover actors. */
  private static void explainAll(Terminal terminal, Stream<Permission> permissions) {
    List<String> builtIn = BuiltInTypes.all().stream().map(ObjectType::name).toList();
    if (permissions.filter(each -> each.operations().contains(Permission.ALL))
        .filter(each -> each.types().isEmpty() || !builtIn.containsAll(each.types()))
        .flatMap(each -> each.objects().stream())
        .anyMatch(pattern -> pattern.text().contains("/") || pattern.text().endsWith("*"))) {
      terminal.say(NOTE_ON_ALL);
    }
  }

  /** A command on the file of users. */
  abstract static class OfFile implements CliCommand {
    @Option(names = "--file", paramLabel = "FILE", defaultValue = "conf/users.json",
        description = "The file of users (default ${DEFAULT-VALUE}).")
    private String file;

    @Override
    public final Future<Integer> run(Terminal terminal) {
      try {
        return Future.succeededFuture(change(terminal));
      } catch (BadUsersFile bad) {
        throw new UsageException(bad.getMessage());
      } catch (IOException e) {
        throw UsageException.unusable("--file", file, AuthKey.reason(e) + "; check that this user can write the file");
      }
    }

    abstract int change(Terminal terminal) throws IOException;

    final String file() {
      return file;
    }

    final UsersFile read(Terminal terminal) {
      return UsersFile.read(terminal.resolve(file), file);
    }

    final void write(Terminal terminal, UsersFile users) throws IOException {
      Path path = terminal.resolve(file);
      boolean hadComments = Files.exists(path) && hasComments(Files.readAllBytes(path));
      users.write(path);
      if (hadComments) {
        terminal.say("note: " + file + " was written anew, without its comments; to keep comments, change the file in "
            + "an editor");
      }
    }

    /** Outside its texts, JSON that could be read has a slash or a hash only in a comment. */
    private static boolean hasComments(byte[] json) {
      boolean quoted = false;
      boolean escaped = false;
      for (byte character : json) {
        if (character == 0) { // the other half of a character in UTF-16
          continue;
        }
        if (!quoted && (character == '/' || character == '#')) {
          return true;
        }
        quoted ^= character == '"' && !escaped;
        escaped = character == '\\' && !escaped;
      }
      return false;
    }

    final int failed(Terminal terminal, String why) {
      terminal.say(why);
      return ExitCode.FAILED;
    }

    final int noSuchUser(Terminal terminal, String name) {
      return failed(terminal, "no user " + UsageException.shown(name) + " in " + file + "; list the users with "
          + "'holdfast users ls'");
    }
  }

  /** A command about one user of the file. */
  abstract static class OfUser extends OfFile {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user.")
    private String name;

    @Override
    final int change(Terminal terminal) throws IOException {
      UsersFile users = read(terminal);
      UserEntry user = users.users().get(name);
      return user != null ? change(terminal, users, user) : noSuchUser(terminal, name);
    }

    abstract int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException;
  }

  @Command(name = "add", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Add a user with a random key. Creates the file of users if needed.",
          "The key is stored in the file of users and, with --key-file, in a file for the user. It is never printed."})
  static final class Add extends OfFile {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user: up to 100 letters, digits and "
        + ". _ @ -")
    private String name;

    @Option(names = "--key-file", paramLabel = "FILE",
        description = "Also write the key to this new file, with mode 0600, to hand to the user.")
    private String keyFile;

    @Option(names = "--certificate", paramLabel = "SUBJECT",
        description = "Also require a client certificate with this subject, for example CN=ana,O=Example.")
    private String certificate;

    @Option(names = "--call", paramLabel = "PATTERN",
        description = "Allow the operations that the classes of the matching actors or objects declare; repeatable.")
    private List<String> called = List.of();

    @Option(names = "--allow", paramLabel = "PATTERN",
        description = "Allow everything on the matching objects, even to drop them or to set any state; repeatable.")
    private List<String> allowed = List.of();

    @Override
    int change(Terminal terminal) throws IOException {
      UsersFile users = Files.exists(terminal.resolve(file())) ? read(terminal) : UsersFile.EMPTY;
      if (users.users().containsKey(name)) {
        return failed(terminal, "user " + UsageException.shown(name) + " exists already in " + file() + "; for a new "
            + "key, "
            + "remove the user first with 'holdfast users rm " + name + "'");
      }
      UserKey key = new UserKey(HexFormat.of().formatHex(RandomBytes.of(KEY_BYTES)));
      List<Permission> permissions = Stream.concat(on(called, Permission.OWN), on(allowed, Permission.ALL)).toList();
      UsersFile more = users.with(UserEntry.of(name, key, Optional.ofNullable(certificate))
          .withPermissions(permissions));
      if (keyFile != null) {
        writeKey(terminal.resolve(keyFile), key);
      }
      write(terminal, more);
      terminal.say("added '" + name + "' to " + file() + (!permissions.isEmpty() ? ""
          : " without permissions; next: holdfast users allow " + name + " 'PATTERN' OPERATION…"));
      terminal.say("to connect: holdfast ls --user " + name + " --authkey-file "
          + (keyFile == null ? "FILE, a file with the user's key from " + file() : keyFile));
      terminal.say("for a token to use over HTTP: holdfast users token " + name);
      terminal.say("a host uses this file if --users or its setting access.users names it");
      explainAll(terminal, permissions.stream());
      return ExitCode.OK;
    }

    private static Stream<Permission> on(List<String> patterns, String operation) {
      return patterns.stream().distinct()
          .map(pattern -> new Permission(List.of(new NamePattern(pattern)), List.of(), List.of(operation)));
    }

    private void writeKey(Path target, UserKey key) {
      try {
        DurableFiles.createPrivate(target, (key.reveal() + "\n").getBytes(StandardCharsets.US_ASCII));
      } catch (FileAlreadyExistsException e) {
        throw UsageException.unusable("--key-file", keyFile, "the file exists; give the name of a new file");
      } catch (IOException e) {
        throw UsageException.unusable("--key-file", keyFile, AuthKey.reason(e) + "; give a file that this user can "
            + "write");
      }
    }
  }

  @Command(name = "ls", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "List the users and their permissions. Keys are not shown.")
  static final class Ls extends OfFile {
    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Override
    int change(Terminal terminal) {
      List<UserEntry> users = List.copyOf(read(terminal).users().values());
      int width = Math.max(4, users.stream().mapToInt(user -> user.name().length()).max().orElse(0));
      if (!json) {
        terminal.out().printf("%-" + width + "s  %s%n", "NAME", "MAY");
      }
      for (UserEntry user : users) {
        if (json) {
          terminal.out().println(json(user).encode());
          continue;
        }
        List<String> lines = new ArrayList<>(user.permissions().stream().map(Permission::toString).toList());
        if (!user.inbound().isEmpty()) {
          lines.add("send to " + joined(user.inbound()));
        }
        if (!user.outbound().isEmpty()) {
          lines.add("register at " + joined(user.outbound()));
        }
        user.certificate().ifPresent(subject -> lines.add("only with a certificate of " + subject));
        String first = lines.isEmpty() ? "nothing" : lines.remove(0);
        terminal.out().printf("%-" + width + "s  %s%n", user.name(), first);
        lines.forEach(line -> terminal.out().printf("%" + width + "s  %s%n", "", line));
      }
      if (!json) {
        explainAll(terminal, users.stream().flatMap(user -> user.permissions().stream()));
      }
      return ExitCode.OK;
    }

    private static String joined(List<NamePattern> patterns) {
      return String.join(", ", patterns.stream().map(NamePattern::text).toList());
    }

    private static JsonObject json(UserEntry user) {
      JsonArray permissions = new JsonArray();
      user.permissions().forEach(permission -> permissions.add(new JsonObject()
          .put("objects", texts(permission.objects())).put("types", new JsonArray(permission.types()))
          .put("operations", new JsonArray(permission.operations()))));
      return new JsonObject().put("name", user.name()).put("certificate", user.certificate().orElse(null))
          .put("permissions", permissions).put("inbound", texts(user.inbound()))
          .put("outbound", texts(user.outbound()));
    }

    private static JsonArray texts(List<NamePattern> patterns) {
      return new JsonArray(patterns.stream().map(NamePattern::text).toList());
    }
  }

  @Command(name = "rm", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "Remove a user. Their connections are closed and their locks released.")
  static final class Rm extends OfUser {
    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException {
      write(terminal, users.without(user.name()));
      return ExitCode.OK;
    }
  }

  @Command(name = "allow", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "Allow a user to call operations of the objects whose names match a pattern.")
  static final class Allow extends OfUser {
    @Parameters(index = "1", paramLabel = "PATTERN",
        description = "A name, or the beginning of names followed by *. '' is the host itself, '~*' all anonymous "
            + "objects.")
    private String pattern;

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "OPERATION",
        description = "Names of operations; own-operations for those of the object's class, reads for all that change "
            + "nothing, * for all, even drop and revert_actor. call:score allows call only "
            + "with score as its first argument.")
    private List<String> operations;

    @Option(names = "--type", paramLabel = "TYPE", description = "Only objects of this type; repeatable.")
    private List<String> types = List.of();

    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException {
      Permission added = new Permission(List.of(new NamePattern(pattern)), types, operations);
      List<Permission> all = new ArrayList<>(user.permissions());
      Predicate<Permission> same = each -> each.objects().equals(added.objects())
          && each.types().equals(added.types());
      if (all.stream().noneMatch(same)) {
        all.add(added);
      }
      all.replaceAll(each -> !same.test(each) ? each : new Permission(each.objects(), each.types(),
          extended(terminal, each.operations())));
      write(terminal, users.with(user.withPermissions(all)));
      PermissionSpelling spelling = new PermissionSpelling(BuiltInTypes.all(), List.of());
      types.stream().filter(type -> !spelling.isType(type))
          .forEach(type -> note(terminal, "type is called", type, spelling.typeLike(type)));
      operations.stream().map(Permission::operationOf).map(name -> withWireNames(pattern, List.of(name)).get(0))
          .filter(name -> !spelling.isOperation(name))
          .forEach(name -> note(terminal, "type has an operation", name, spelling.operationLike(name, added)));
      explainAll(terminal, Stream.of(added));
      return ExitCode.OK;
    }

    private List<String> extended(Terminal terminal, List<String> present) {
      List<String> both = Stream.concat(present.stream(), withWireNames(pattern, operations).stream()).distinct()
          .toList();
      List<String> asWritten = Stream.concat(present.stream(), operations.stream()).distinct().toList();
      if (both.size() <= Permission.MOST_ITEMS || asWritten.size() > Permission.MOST_ITEMS) {
        return both;
      }
      terminal.say("note: the permission has no room for second spellings; write Java's methods in snake case");
      return asWritten;
    }

    /** Not an error: the name may belong to a class of the user's own, which this command does not know. */
    private static void note(Terminal terminal, String what, String name, Optional<String> meant) {
      terminal.say("note: no built-in " + what + " " + UsageException.shown(name) + "; "
          + meant.map(right -> "write '" + right + "'").orElse("check the spelling")
          + " unless it belongs to a class of your own");
    }
  }

  @Command(name = "deny", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Withdraw operations that were allowed on exactly this pattern.",
          "Everything that is not allowed is denied, so this only removes permissions."})
  static final class Deny extends OfUser {
    @Parameters(index = "1", paramLabel = "PATTERN", description = "The pattern exactly as it was allowed.")
    private String pattern;

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "OPERATION", description = "Names of operations, or * "
        + "for all.")
    private List<String> operations;

    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException {
      NamePattern taken = new NamePattern(pattern);
      List<Permission> left = new ArrayList<>();
      List<String> withdrawn = withWireNames(pattern, operations);
      boolean found = false;
      for (Permission permission : user.permissions()) {
        if (!permission.objects().contains(taken)) {
          left.add(permission);
          continue;
        }
        List<NamePattern> others = permission.objects().stream().filter(other -> !other.equals(taken)).toList();
        if (!others.isEmpty()) {
          left.add(new Permission(others, permission.types(), permission.operations()));
        }
        List<String> remaining = operations.contains(Permission.ALL) ? List.of()
            : permission.operations().stream().filter(operation -> !withdrawn.contains(operation)).toList();
        found |= remaining.size() < permission.operations().size();
        if (!remaining.isEmpty()) {
          left.add(new Permission(List.of(taken), permission.types(), remaining));
        }
      }
      if (!found) {
        return failed(terminal, "'" + user.name() + "' has no permission for " + String.join(", ", operations)
            + " on exactly " + UsageException.shown(pattern) + "; 'holdfast users ls' shows what they have");
      }
      UserEntry fewer = user.withPermissions(left);
      write(terminal, users.with(fewer));
      if (!pattern.endsWith("*")) {
        withdrawn.stream().filter(operation -> !operation.equals(Permission.ALL))
            .filter(operation -> wordsFor(pattern, operation).stream()
                .anyMatch(word -> fewer.decide(pattern, word) != Decision.DENIED))
            .forEach(operation -> terminal.say("'" + user.name() + "' may still " + operation + " on " + pattern
                + " by another permission; see 'holdfast users check'"));
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "check", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "Say whether a user may call an operation on an object, and why. Exit code 0: allowed, 1: denied.")
  static final class CheckCall extends OfUser {
    @Parameters(index = "1", paramLabel = "OBJECT", description = "The object's name; '' is the host itself.")
    private String object;

    @Parameters(index = "2", paramLabel = "OPERATION", description = "The operation; create and find belong to a name. "
        + "OPERATION:ARGUMENT asks for this first argument.")
    private String operation;

    @Option(names = "--type", paramLabel = "TYPE",
        description = "The object's type, where permissions depend on it.")
    private String type;

    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) {
      if (object.isEmpty() && Set.of("list", "types").contains(operation)) {
        return allowed(terminal, "every user may; a listing has what the user may see");
      }
      if (object.isEmpty() && Set.of("create", "find").contains(operation)) {
        throw UsageException.of("OBJECT", object, "give the name to " + operation + ", or '~' for an anonymous object");
      }
      String known = object.isEmpty() ? "host" : type;
      if (user.mayPutBack(object, operation)) {
        return allowed(terminal, "for the user's own calls, by any permission on this object");
      }
      List<String> words = wordsFor(object, operation);
      List<Decision> decisions = words.stream().map(word -> user.decide(object, word)).toList();
      if (decisions.stream().allMatch(Decision.DENIED::equals)) {
        return denied(terminal, "no permission of '" + user.name() + "' names this operation on this object");
      }
      boolean mayRead = user.allowing(object, known == null ? "" : known, operation, true).isPresent();
      String ifReading = "the operation only reads, which its class decides";
      if (known == null && !decisions.contains(Decision.ALLOWED)) {
        return denied(terminal, "unless " + (mayRead ? ifReading + ". It may also matter whether " : "")
            + "the object has the right type, or the call the right first argument; give --type TYPE or "
            + "OPERATION:ARGUMENT to know");
      }
      Optional<Permission> allowing = words.stream()
          .flatMap(word -> user.allowing(object, known == null ? "" : known, word, reads(known)).stream()).findFirst();
      if (allowing.isEmpty() && mayRead && words.contains(Permission.OWN)
          && BuiltInTypes.all().stream().noneMatch(builtIn -> builtIn.name().equals(known))) {
        return denied(terminal, "unless " + ifReading);
      }
      return allowing.map(permission -> allowed(terminal, "by the permission: " + permission))
          .orElseGet(() -> denied(terminal, "no permission of '" + user.name() + "' allows it on a " + known));
    }

    private boolean reads(String ofType) {
      String operation = Permission.operationOf(this.operation);
      OperationModel everywhere = ObjectOperations.MODEL.find(operation);
      if (everywhere != null) {
        return everywhere.reads();
      }
      return object.isEmpty() && !operation.equals("stored_calls")
          || operation.equals("find") || operation.equals("failed_messages")
          || BuiltInTypes.all().stream()
          .filter(candidate -> candidate.name().equals(ofType)).map(ObjectType::model)
          .map(model -> model.find(operation)).anyMatch(found -> found != null && found.reads());
    }

    private static int allowed(Terminal terminal, String why) {
      terminal.out().println("allowed: " + why);
      return ExitCode.OK;
    }

    private static int denied(Terminal terminal, String why) {
      terminal.out().println("denied: " + why);
      return ExitCode.FAILED;
    }
  }
}

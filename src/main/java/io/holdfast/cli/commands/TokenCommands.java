package io.holdfast.cli.commands;

import io.holdfast.access.UserEntry;
import io.holdfast.access.UserToken;
import io.holdfast.access.UsersFile;
import io.holdfast.cli.commands.UsersCommand.OfFile;
import io.holdfast.cli.commands.UsersCommand.OfUser;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code holdfast users} that make, list and revoke bearer tokens. */
final class TokenCommands {
  private TokenCommands() {
  }

  @Command(name = "token", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Make a bearer token for HTTP, with the user's permissions, and print it.",
          "Only its hash is stored, so it is never shown again."})
  static final class MakeToken extends OfUser {
    private static final int DIGITS_OF_NAME = 8;

    @Option(names = "--name", paramLabel = "TOKEN",
        description = "What lists and logs call the token (default: the first digits of its hash).")
    private String name;

    @Option(names = "--expires", paramLabel = "DURATION",
        description = "Refuse the token after this time, such as 12h or 90d (default: never).")
    private String expires;

    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException {
      String secret = UserToken.generate(new SecureRandom());
      String hash = UserToken.hash(secret);
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      UserToken token = new UserToken(name == null ? hash.substring(0, DIGITS_OF_NAME) : name, hash, Optional.of(now),
          Optional.ofNullable(expires).map(text -> now.plusMillis(TimeText.duration("--expires", text))));
      if (user.tokens().stream().anyMatch(other -> other.name().equals(token.name()))) {
        return failed(terminal, "'" + user.name() + "' has a token '" + token.name() + "' already; choose another "
            + "name, or revoke it first");
      }
      List<UserToken> more = new ArrayList<>(user.tokens());
      more.add(token);
      write(terminal, users.with(user.withTokens(more)));
      terminal.out().println(secret);
      terminal.say("made the token '" + token.name() + "' of '" + user.name() + "'; it is not shown again. Send it as "
          + "'Authorization: Bearer TOKEN' to a host that was started with --users " + file());
      return ExitCode.OK;
    }
  }

  @Command(name = "tokens", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "List the names and times of tokens. The tokens themselves are not stored.")
  static final class ListTokens extends OfFile {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only the tokens of this user.")
    private String name;

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Override
    int change(Terminal terminal) {
      UsersFile file = read(terminal);
      if (name != null && !file.users().containsKey(name)) {
        return noSuchUser(terminal, name);
      }
      List<UserEntry> users = name == null ? List.copyOf(file.users().values()) : List.of(file.users().get(name));
      if (json) {
        users.forEach(user -> user.tokens().forEach(token -> terminal.out().println(json(user, token))));
      } else {
        table(terminal, users);
      }
      return ExitCode.OK;
    }

    private static String json(UserEntry user, UserToken token) {
      return new JsonObject().put("user", user.name()).put("name", token.name())
          .put("created", token.created().map(Instant::toString).orElse(null))
          .put("expires", token.expires().map(Instant::toString).orElse(null)).encode();
    }

    private static void table(Terminal terminal, List<UserEntry> users) {
      long nowMs = System.currentTimeMillis();
      List<List<String>> rows = new ArrayList<>(List.of(List.of("USER", "TOKEN", "CREATED", "EXPIRES")));
      users.forEach(user -> user.tokens().forEach(token -> rows.add(List.of(user.name(), token.name(),
          token.created().map(Instant::toString).orElse("-"),
          token.expires().map(Instant::toString).orElse("never") + (token.hasExpired(nowMs) ? " (expired)" : "")))));
      TextTable.aligned(rows).forEach(terminal.out()::println);
    }
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "Revoke tokens of a user. Their streams and waiting calls end.")
  static final class RevokeTokens extends OfUser {
    @Parameters(index = "1..*", arity = "0..*", paramLabel = "TOKEN",
        description = "The name of a token, or the token itself.")
    private List<String> tokens = List.of();

    @Option(names = "--all", description = "Revoke all tokens of the user.")
    private boolean all;

    @Override
    int change(Terminal terminal, UsersFile users, UserEntry user) throws IOException {
      if (all != tokens.isEmpty()) {
        throw new UsageException("users revoke: give either tokens or --all; 'holdfast users tokens " + user.name()
            + "' lists them");
      }
      for (String given : tokens) {
        if (user.tokens().stream().noneMatch(token -> isMeant(token, given))) {
          return failed(terminal, "nothing was revoked: '" + user.name() + "' has no "
              + (given.contains(UserToken.PREFIX) ? "such token" : "token " + UsageException.shown(given))
              + "; list the tokens with 'holdfast users tokens'");
        }
      }
      write(terminal, users.with(user.withTokens(user.tokens().stream()
          .filter(token -> !all && tokens.stream().noneMatch(given -> isMeant(token, given))).toList())));
      return ExitCode.OK;
    }

    private static boolean isMeant(UserToken token, String given) {
      return token.name().equals(given) || token.sha256().equals(UserToken.hash(given));
    }
  }
}

package io.holdfast.cli.commands;

import io.holdfast.actor.history.Differences;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.FreedKeys;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.undo.HostRetries;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast free-keys}. */
@Command(name = "free-keys", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Free idempotency keys of actors, so that the next repeat runs as a new call.",
      "If the first call has succeeded, or was undone, what it sent or started then happens twice."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast free-keys account/ --failed --dry-run",
      "  holdfast free-keys account/ --failed --error KeyError",
      "  holdfast free-keys account/7 evt_81 --of-user shop",
      "",
      "Exit codes: 0 done; 1 the actor has no answer for KEY, or the host refused; 2 bad usage; 3 no connection, or "
          + "access denied."
    })
@ApiStatus.Internal
public final class FreeKeysCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "ACTOR", description = "The name of an actor, TYPE/ for all of a type, or the "
      + "beginning of names with a star behind it.")
  private String actors;

  @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "One key of one actor.")
  private String key;

  @Option(names = "--of-user", paramLabel = "NAME", defaultValue = "",
      description = "The user who has sent KEY (default: a caller with the shared key).")
  private String user;

  @Option(names = "--failed", description = "All keys whose calls have thrown an exception.")
  private boolean failed;

  @Option(names = "--error", paramLabel = "TYPE", description = "With --failed: only exceptions of this type, with "
      + "or without its package.")
  private String error;

  @Option(names = "--undone", description = "All keys whose calls a revert has marked as undone.")
  private boolean undone;

  @Option(names = "--dry-run", description = "Only count them.")
  private boolean dryRun;

  @Override
  public Future<Integer> run(Terminal terminal) {
    String pattern = HistoryPages.patterns(List.of(actors)).get(0);
    if (key == null ? !failed && !undone : failed || undone) {
      throw new UsageException("say which keys to free: either KEY, or --failed or --undone");
    } else if (key != null && pattern.endsWith("*")) {
      throw new UsageException("a KEY belongs to one actor; give its name");
    } else if (key == null && !user.isEmpty()) {
      throw new UsageException("--of-user goes with KEY; leave it out");
    } else if (error != null && !failed) {
      throw new UsageException("--error goes with --failed; add that");
    }
    return client.converse(terminal, (vertx, objects) -> HistoryPages.blocking(() -> {
      HostRetries retries = new HostRetries(vertx);
      Map<String, Long> counts = new TreeMap<>();
      for (Optional<String> next = Optional.of(""); next.isPresent();) {
        String after = next.get();
        FreedKeys step = retries.insist(() -> objects.host().freeKeys(pattern, Optional.ofNullable(key), user, failed,
            Optional.ofNullable(error), undone, dryRun, after)).await();
        step.counts().forEach((type, count) -> counts.merge(type, count, Long::sum));
        next = step.next();
      }
      return report(terminal, counts);
    }));
  }

  private int report(Terminal terminal, Map<String, Long> counts) {
    long all = counts.values().stream().mapToLong(count -> count).sum();
    if (client.json()) {
      terminal.out().println(ValueJson.toText(DictValue.of("freed", dryRun ? 0 : all, "counts",
          JavaValues.toValue(counts))));
    } else {
      counts.forEach((type, count) -> terminal.out().println(count + "  " + Terminal.oneLine(type)));
      terminal.out().println((dryRun ? "Would free " : "Freed ") + Differences.counted(all, "key.", "keys."));
    }
    if (all == 0) {
      terminal.say(key == null ? "no actor with such a name has such a key; if you expected one, check the name"
          : "the actor has no answer for that key; check the key, and name its sender with --of-user");
    }
    return key != null && all == 0 ? ExitCode.FAILED : ExitCode.OK;
  }
}

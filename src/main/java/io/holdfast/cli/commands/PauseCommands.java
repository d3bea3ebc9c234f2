package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.Ages;
import io.holdfast.overview.Pause;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code holdfast pause} and {@code holdfast resume}. Both print the pauses that hold afterwards. */
@ApiStatus.Internal
public abstract class PauseCommands implements CliCommand {
  private static final String EXIT_CODES =
      "Exit codes: 0 success; 1 the host refused; 2 bad usage; 3 no connection, or access denied.";

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "all, a type of actors as TYPE/, or a task.")
  private String name;

  /** {@code holdfast pause}. */
  @Command(name = "pause", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {
        "Hold back reminders and tasks until 'holdfast resume'.",
        "Running tasks still finish. Calls, messages, edits and searches keep working. The pause survives restarts, "
            + "and the host logs who asked for it."
      },
      footerHeading = "%nExamples:%n",
      footer = {
        "  holdfast pause all              every reminder, task and schedule",
        "  holdfast pause order/           the reminders and tasks of one type",
        "  holdfast pause payments.charge  one task",
        "",
        EXIT_CODES
      })
  public static final class PauseCommand extends PauseCommands {
    @Override
    public Future<Integer> run(Terminal terminal) {
      return setPaused(terminal, true);
    }
  }

  /** {@code holdfast resume}. */
  @Command(name = "resume", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {
        "End a pause of reminders and tasks.",
        "What is overdue runs at once, unless a pause with another name still covers it."
      },
      footerHeading = "%nExamples:%n",
      footer = {
        "  holdfast resume all             after 'pause all' or a restore",
        "  holdfast resume order/          after 'pause order/'",
        "",
        EXIT_CODES
      })
  public static final class ResumeCommand extends PauseCommands {
    @Override
    public Future<Integer> run(Terminal terminal) {
      return setPaused(terminal, false);
    }
  }

  final Future<Integer> setPaused(Terminal terminal, boolean paused) {
    return client.converse(terminal, objects -> change(objects.host(), paused, terminal).map(pauses -> {
      if (client.json()) {
        terminal.out().println(ValueJson.toText(JavaValues.toValue(pauses)));
      } else if (pauses.isEmpty()) {
        terminal.out().println("Nothing is paused.");
      } else {
        pauses.forEach(pause -> terminal.out().println((paused ? "" : "STILL ") + line(pause)));
      }
      return ExitCode.OK;
    }));
  }

  /** Resumes in any case, because that completes an earlier command whose outcome was unknown. */
  private Future<List<Pause>> change(HostOperations host, boolean paused, Terminal terminal) {
    if (paused || client.json()) {
      return host.setPaused(name, paused);
    }
    return host.overview().map(all -> all.pauses().orElse(List.of()).stream().map(Pause::name).anyMatch(name::equals))
        .otherwise(true) // the user may lack the permission for an overview
        .compose(wasPaused -> host.setPaused(name, false).andThen(done -> {
          if (done.succeeded() && !wasPaused) {
            terminal.out().println("There was no pause with the name '" + TextTable.plain(name) + "'.");
          }
        }));
  }

  static String line(Pause pause) {
    return "PAUSED for " + Ages.text(pause.sinceMs()) + ": " + TextTable.plain(pause.text());
  }
}

package io.holdfast.cli;

import io.holdfast.cli.commands.AbortCommand;
import io.holdfast.cli.commands.BackupCommand;
import io.holdfast.cli.commands.CallCommand;
import io.holdfast.cli.commands.ClientsCommand;
import io.holdfast.cli.commands.ClusterCommand;
import io.holdfast.cli.commands.DemoCommand;
import io.holdfast.cli.commands.EndCommand;
import io.holdfast.cli.commands.EraseCommand;
import io.holdfast.cli.commands.FailedCommand;
import io.holdfast.cli.commands.FreeKeysCommand;
import io.holdfast.cli.commands.HistoryCommand;
import io.holdfast.cli.commands.JournalCommand;
import io.holdfast.cli.commands.LsCommand;
import io.holdfast.cli.commands.MigrateCommand;
import io.holdfast.cli.commands.OptionsCommand;
import io.holdfast.cli.commands.PauseCommands.PauseCommand;
import io.holdfast.cli.commands.PauseCommands.ResumeCommand;
import io.holdfast.cli.commands.PreflightCommand;
import io.holdfast.cli.commands.ReloadCommand;
import io.holdfast.cli.commands.RevertCommand;
import io.holdfast.cli.commands.StateCommand;
import io.holdfast.cli.commands.StatsCommand;
import io.holdfast.cli.commands.TopCommand;
import io.holdfast.cli.commands.TypesCommand;
import io.holdfast.cli.commands.UsersCommand;
import io.holdfast.cli.commands.WatchCommand;
import io.holdfast.cli.commands.WhoCommand;
import io.holdfast.cli.commands.WorkerCommand;
import io.holdfast.cli.serve.ServeCommand;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.NoConnection;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.HeapTooSmall;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.RemovedSettings;
import io.vertx.core.Future;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line: runs a command and reports a failure as one line and an exit code. */
@ApiStatus.Internal
@Command(name = "holdfast", versionProvider = VersionText.class, mixinStandardHelpOptions = true, sortOptions = false,
    description = "Share queues, dicts, locks and objects of your own classes between processes, in any language.",
    synopsisSubcommandLabel = "COMMAND", commandListHeading = "",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast serve --declare jobs=queue   start a host with a queue (leave it running)",
      "  holdfast call jobs put '{\"a\": 1}'     put an item into the queue",
      "  holdfast call jobs get                take it out",
      "  holdfast ls                           list the objects",
      "  holdfast watch jobs                   show every change to the queue, live",
      "  holdfast top                          show what is stuck, and why",
      "  holdfast demo                         see a complete job run, with workers in Java and Python",
      "",
      "Run 'holdfast COMMAND --help' for the options of a command.",
      "Exit codes: 0 success; 1 the call or command failed; 2 bad usage or configuration; 3 no "
          + "connection to the host, or access denied."
    })
public final class HoldfastCommand {
  /** The everyday commands come first. */
  private static final List<CommandGroup> GROUPS = List.of(
      new CommandGroup("Run hosts and workers", ServeCommand.class, WorkerCommand.class, DemoCommand.class),
      new CommandGroup("Use objects and actors", LsCommand.class, CallCommand.class, StateCommand.class,
          WatchCommand.class, OptionsCommand.class),
      new CommandGroup("Find out what is wrong", TopCommand.class, WhoCommand.class, ClientsCommand.class,
          FailedCommand.class, HistoryCommand.class, StatsCommand.class),
      new CommandGroup("Deploy new code", PreflightCommand.class, MigrateCommand.class, TypesCommand.class),
      new CommandGroup("Stop work and repair data", PauseCommand.class, ResumeCommand.class, AbortCommand.class,
          EndCommand.class, RevertCommand.class, FreeKeysCommand.class),
      new CommandGroup("Administer", UsersCommand.class, BackupCommand.class, ClusterCommand.class,
          ReloadCommand.class, JournalCommand.class, EraseCommand.class, CompletionCommand.class));
  private static final List<Class<?>> COMMANDS = GROUPS.stream().flatMap(group -> Stream.of(group.commands)).toList();

  private record CommandGroup(String task, Class<?>... commands) {
    String listIn(CommandLine.Help help) {
      Map<String, CommandLine.Help> own = new LinkedHashMap<>(help.subcommands());
      own.values().removeIf(each -> !List.of(commands).contains(each.commandSpec().userObject().getClass()));
      return help.createHeading("%n%s:%n", task) + help.commandList(own);
    }
  }

  /** The command line with all commands. */
  static CommandLine line() {
    CommandLine line = line(COMMANDS);
    line.getHelpSectionMap().put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
        help -> GROUPS.stream().map(group -> group.listIn(help)).collect(Collectors.joining()));
    return line;
  }

  /** Reading the options of all commands would take a fifth of each start, so it has only the one that is named. */
  private static CommandLine lineFor(String... arguments) {
    List<Class<?>> named = COMMANDS.stream().filter(command -> arguments.length > 0
        && command.getAnnotation(Command.class).name().equals(arguments[0])).toList();
    return named.isEmpty() ? line() : line(named);
  }

  private static CommandLine line(List<Class<?>> commands) {
    CommandLine line = new CommandLine(new HoldfastCommand());
    commands.forEach(line::addSubcommand);
    if (commands.contains(CallCommand.class)) {
      line.getSubcommands().get("call").setUnmatchedOptionsArePositionalParams(true); // so that -5 is an argument
    }
    return line;
  }

  /**
   * Runs one command.
   *
   * @return the exit code, never a failure; {@code docs/commands.md} lists the codes
   */
  public static Future<Integer> run(Terminal terminal, String... arguments) {
    CommandLine line = lineFor(arguments);
    line.setOut(writer(terminal.out())).setErr(writer(terminal.err())).setUsageHelpWidth(110)
        .setCaseInsensitiveEnumValuesAllowed(true).setToggleBooleanFlags(false);
    CommandLine.ParseResult parsed;
    try {
      parsed = line.setExpandAtFiles(false).parseArgs(OptionFiles.expand(terminal, line.getCommandSpec(), arguments));
    } catch (CommandLine.ParameterException e) {
      return Future.succeededFuture(usage(terminal, e.getCommandLine(), e));
    } catch (UsageException e) {
      return Future.succeededFuture(failed(terminal, e));
    }
    if (CommandLine.printHelpIfRequested(parsed)) {
      return Future.succeededFuture(ExitCode.OK);
    }
    if (!parsed.hasSubcommand()) {
      line.usage(line.getErr());
      return Future.succeededFuture(ExitCode.USAGE);
    }
    CommandLine.ParseResult chosen = parsed.subcommand();
    while (chosen.hasSubcommand()) {
      chosen = chosen.subcommand();
    }
    CliCommand command = (CliCommand) chosen.commandSpec().userObject();
    Future<Integer> code;
    try {
      code = RemovedSettings.refusalOfSwitches(terminal.environment())
          .map(refusal -> Future.<Integer>failedFuture(new UsageException(refusal)))
          .orElseGet(() -> command.run(terminal));
    } catch (RuntimeException e) {
      code = Future.failedFuture(e);
    }
    return code.recover(failure -> Future.succeededFuture(failed(terminal, failure)));
  }

  private static int usage(Terminal terminal, CommandLine line, CommandLine.ParameterException problem) {
    String command = line.getCommandSpec().qualifiedName();
    String message = problem.getMessage();
    if (problem instanceof CommandLine.UnmatchedArgumentException unmatched) {
      Optional<String> removed = Optional.of(unmatched.getUnmatched().get(0).split("=", 2)[0])
          .filter(word -> word.startsWith("--")).flatMap(RemovedSettings::refusalOf);
      if (removed.isPresent()) {
        return failed(terminal, new UsageException(removed.get()));
      }
      List<String> suggestions = unmatched.getSuggestions();
      message = (unmatched.isUnknownOption() ? "unknown option " : "unexpected argument ")
          + UsageException.shown(unmatched.getUnmatched().get(0))
          + (suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?");
    }
    terminal.say(Terminal.oneLine(message) + "; see '" + command + " --help'");
    return ExitCode.USAGE;
  }

  private static int failed(Terminal terminal, Throwable failure) {
    if (failure instanceof UsageException usage) {
      usage.lines().forEach(line -> terminal.say(Terminal.oneLine(line)));
      return usage.exitCode();
    } else if (failure instanceof NoConnection) {
      terminal.say(Terminal.oneLine(failure.getMessage()));
      return ExitCode.NO_CONNECTION;
    } else if (failure instanceof HeapTooSmall) {
      terminal.say(failure.getMessage());
      return ExitCode.FAILED;
    }
    if (failure instanceof HoldfastException refused) {
      terminal.say(Terminal.oneLine(refused.toString()));
      return ExitCode.FAILED;
    }
    LoggerFactory.getLogger(HoldfastCommand.class).error("unexpected failure; this is a bug in Holdfast, please "
        + "report it with this log", failure);
    return ExitCode.FAILED;
  }

  private static PrintWriter writer(java.io.PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }
}

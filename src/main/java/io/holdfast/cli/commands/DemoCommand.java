package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.demo.Demo;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "demo", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Run a complete job: factorise 999 large numbers with several workers.",
      "The command starts its own host. Workers in Java and, if Python is installed, in Python take jobs from a queue "
          + "and put their answers into another. One worker is killed in the middle of a job, and another worker "
          + "finishes that job. Every answer is checked."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast demo               progress goes to standard error, the result to standard output",
      "  holdfast demo --no-python   use workers in Java only",
      "",
      "Exit codes: 0 all answers are right; 1 an answer is wrong or missing; 2 bad usage."
    })
@ApiStatus.Internal
public final class DemoCommand implements CliCommand {
  @Option(names = "--no-python", description = "Do not start workers in Python.")
  private boolean noPython;

  @Override
  public Future<Integer> run(Terminal terminal) {
    Optional<String> python = noPython ? Optional.empty() : terminal.python();
    if (python.isEmpty() && !noPython) {
      terminal.say(Terminal.PYTHON + " is not on the PATH; using workers in Java only");
    }
    return Demo.run(terminal.out(), terminal.err(), terminal.interactive(), python)
        .map(allRight -> allRight ? ExitCode.OK : ExitCode.FAILED);
  }
}

package io.holdfast.cli.commands;

import io.holdfast.actor.preflight.Findings;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** How {@code preflight} and {@code migrate} treat the warnings of their report. */
final class ReportOptions {
  @Option(names = {"--fail-on-warnings", "--fail-on-cautions"}, arity = "0", hidden = true)
  private boolean[] ignored; // they ask for the default

  @Option(names = "--accept", paramLabel = "TYPE.FIELD@N", description = "Let a warning or caution about this "
      + "field in version N pass, because its change is meant; repeatable. Each of them has the name to give.")
  private List<String> accepted = new ArrayList<>();

  Findings newReport() {
    accepted.stream().filter(each -> !each.matches(".+\\..+@\\d+")).findAny().ifPresent(bad -> {
      throw UsageException.of("--accept", bad, "give the name at the end of the warning, such as order.total@2");
    });
    return new Findings(accepted);
  }

  /** Returns the exit code. */
  int print(Findings report, boolean asJson, Terminal terminal) {
    (asJson ? List.of(report.json().encode()) : report.lines()).forEach(terminal.out()::println);
    return passes(report) ? ExitCode.OK : ExitCode.FAILED;
  }

  boolean passes(Findings report) {
    return report.problems() + report.warnings() + report.cautions() == 0;
  }
}

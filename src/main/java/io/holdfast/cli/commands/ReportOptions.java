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
  @Option(names = "--fail-on-warnings", description = "Exit with 1 for a warning, too.")
  private boolean failsOnWarnings;

  @Option(names = "--fail-on-cautions", description = "Exit with 1 for a warning or a caution, too.")
  private boolean failsOnCautions;

  @Option(names = "--accept", paramLabel = "TYPE.FIELD@N", description = "Do not warn of this field in version N, "
      + "because its change is meant; repeatable. Each warning has the name to give.")
  private List<String> accepted = new ArrayList<>();

  boolean areGiven() {
    return failsOnWarnings || failsOnCautions || !accepted.isEmpty();
  }

  boolean onlyAccept() {
    return !failsOnWarnings && !failsOnCautions && !accepted.isEmpty();
  }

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
    return report.problems() == 0 && !(failsOnWarnings && report.warnings() > 0)
        && !(failsOnCautions && report.warnings() + report.cautions() > 0);
  }
}

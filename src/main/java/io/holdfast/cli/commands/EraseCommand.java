package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.HostErasure;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code holdfast erase}. */
@Command(name = "erase", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Remove deleted and overwritten data from the files of all hosts.",
      "The hosts rewrite their files while they serve, and no object changes. Their history begins anew, and they "
          + "delete copies of former files such as recovered-1. You can interrupt the command, and repeat it."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast state customer/7 --delete && holdfast erase",
      "  holdfast erase --at 10.0.0.2:7870    any host of a cluster, for all of them",
      "",
      "Exit codes: 0 all hosts have erased their files; 1 a host is away or has failed, or the host refused; 2 bad "
          + "usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class EraseCommand implements CliCommand {
  private static final int BAR = 28;
  private static final long ASK_EVERY_MS = 200;
  private static final int ASKS_FOR_EACH_LINE = 25;
  /** Outlasts an election. */
  private static final int MOST_REFUSALS = 50;

  @Mixin
  private ClientOptions client;

  private int asks;
  private int refusals;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.converse(terminal, (vertx, objects) -> objects.host().erase().compose(begun -> {
      Promise<Erasure> over = Promise.promise();
      follow(begun, vertx, objects.host(), terminal, over);
      return over.future().andThen(end -> {
        terminal.err().print(terminal.interactive() ? "\r\u001b[K" : "");
        if (end.failed() && !client.json()) {
          terminal.say("the erasure may be incomplete; repeat the command");
        }
      });
    }).map(erasure -> report(terminal, erasure)));
  }

  private void follow(Erasure latest, Vertx vertx, HostOperations host, Terminal terminal, Promise<Erasure> over) {
    if (latest.over()) {
      over.complete(latest);
      return;
    }
    show(terminal, latest.hosts());
    vertx.setTimer(ASK_EVERY_MS, tick -> host.eraseStatus(latest.id()).onSuccess(next -> refusals = 0)
        .recover(e -> e instanceof Unavailable && ++refusals < MOST_REFUSALS ? Future.succeededFuture(latest)
            : Future.failedFuture(e))
        .onSuccess(next -> follow(next, vertx, host, terminal, over)).onFailure(over::fail));
  }

  private void show(Terminal terminal, List<HostErasure> hosts) {
    HostErasure slowest = hosts.stream().filter(host -> host.state().equals(HostErasure.WORKING))
        .min(Comparator.comparingInt(HostErasure::percent)).orElseThrow();
    int filled = BAR * hosts.stream().mapToInt(HostErasure::percent).sum() / (100 * hosts.size());
    String line = Terminal.oneLine("[" + "#".repeat(filled) + "-".repeat(BAR - filled) + "]  "
        + (hosts.size() == 1 ? "" : erased(hosts) + "/" + hosts.size() + " hosts  ") + slowest.detail());
    if (terminal.interactive()) {
      terminal.err().print("\r" + line + "\u001b[K");
      terminal.err().flush();
    } else if (++asks % ASKS_FOR_EACH_LINE == 0 && !client.json()) {
      terminal.say(line);
    }
  }

  private static long erased(List<HostErasure> hosts) {
    return hosts.stream().filter(host -> host.state().equals(HostErasure.ERASED)).count();
  }

  private int report(Terminal terminal, Erasure erasure) {
    PrintStream out = terminal.out();
    List<HostErasure> hosts = erasure.hosts();
    long missing = hosts.size() - erased(hosts);
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(erasure)));
    } else {
      for (HostErasure host : hosts) {
        out.println(Terminal.oneLine("host " + host.host() + (host.address().isEmpty() ? "" : " (" + host.address()
            + ")") + ": " + host.state() + (host.detail().isEmpty() ? "" : ": " + host.detail())));
        host.deleted().forEach(file -> out.println(Terminal.oneLine("  deleted " + file)));
      }
      out.println(missing == 0 ? "What was deleted before this command has left the hosts' files. Backups, exports "
          + "and logs may still have it; see docs/erasure.md."
          : "The erasure is incomplete: deleted data may remain on " + missing + " of " + hosts.size() + " hosts. "
              + "Remove the cause, and repeat this command.");
    }
    return missing == 0 ? ExitCode.OK : ExitCode.FAILED;
  }
}

package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.Ages;
import io.holdfast.overview.FailedMessage;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "failed", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "List, retry or discard the failed or waiting messages and reminders of keys and actors.",
      "Each is listed under the actor that has sent or set it. The host logs who retries and discards."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast failed order/                        list those of all actors of the type order",
      "  holdfast failed order/42 --id 17              show one, with its arguments and its stack",
      "  holdfast failed order/ --retry                try all again",
      "  holdfast failed order/42 --id 17 --discard    remove one",
      "",
      "Exit codes: 0 success, even if there is nothing to list; 1 nothing has that id, or the host refused; 2 bad "
          + "usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class FailedCommand implements CliCommand {
  private static final int PAGE = 1000;
  private static final int MOST_NAMED = 10;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", arity = "0..1", paramLabel = "ACTORS", defaultValue = "",
      description = "TYPE/ for all actors of a type, or TYPE/KEY for one (default: all).")
  private String actors;

  @Option(names = "--id", paramLabel = "ID", defaultValue = "", description = "Only the message with this id.")
  private String id;

  @Option(names = "--retry", description = "Send failed ones again, and try waiting ones now.")
  private boolean retry;

  @Option(names = "--discard", description = "Remove failed ones for good, or the one that has the id.")
  private boolean discard;

  @Option(names = "--waiting", description = "With --discard: also remove those that wait.")
  private boolean waiting;

  private final Set<List<String>> stacks = new HashSet<>(); // the frames of those that were printed: each comes once
  private long count; // listed, retried or discarded
  private long leftOut; // actors that could not be mended now
  private String latestActor; // that was mended

  @Override
  public Future<Integer> run(Terminal terminal) {
    if (retry && discard) {
      throw new UsageException("--retry and --discard exclude each other; give one of them");
    } else if (waiting && !discard) {
      throw new UsageException("--waiting goes with --discard; leave it out");
    } else if (discard && actors.isEmpty()) {
      throw new UsageException("--discard needs ACTORS; give TYPE/ or TYPE/KEY");
    }
    String prefix = actors.isEmpty() || actors.contains("/") ? actors : actors + "/";
    return client.converse(terminal, objects ->
        Future.<Void>future(done -> page(terminal, objects.host(), prefix, "", done)).map(all -> end(terminal)));
  }

  /** All pages share one promise: a chain of futures would take a part of the stack for each. */
  private void page(Terminal terminal, HostOperations host, String prefix, String after, Promise<Void> done) {
    boolean isOne = prefix.indexOf('/') < prefix.length() - 1; // order/4 does not mean order/42
    host.failedMessages(prefix, after, PAGE).onFailure(done::fail).onSuccess(page -> {
      List<FailedMessage> own = page.messages().stream().filter(one -> !isOne || one.actor().equals(prefix)).toList();
      List<FailedMessage> chosen = own.stream().filter(one -> id.isEmpty() || one.id().equals(id)).toList();
      Future<?> handled = retry || discard ? mend(terminal, host, chosen) : print(terminal, chosen);
      handled.onFailure(done::fail).onSuccess(over -> {
        if (page.next().isEmpty() || own.size() < page.messages().size()) {
          done.complete();
        } else {
          page(terminal, host, prefix, page.next().get(), done);
        }
      });
    });
  }

  /** Each actor once: what fails again comes on a later page. */
  private Future<?> mend(Terminal terminal, HostOperations host, List<FailedMessage> messages) {
    List<Future<Integer>> counts = new ArrayList<>();
    for (FailedMessage message : messages) {
      if (!message.actor().equals(latestActor)) {
        String actor = message.actor();
        latestActor = actor;
        counts.add((retry ? host.retryMessages(actor, id) : host.discardMessages(actor, id, waiting))
            .recover(why -> why instanceof Unavailable ? leaveOut(terminal, actor, why) : Future.failedFuture(why)));
      }
    }
    return Future.join(counts).map(all -> count += counts.stream().mapToLong(Future::result).sum());
  }

  private Future<Integer> leaveOut(Terminal terminal, String actor, Throwable why) {
    if (++leftOut <= MOST_NAMED) {
      terminal.say(TextTable.plain(actor + " was left out: " + why.getMessage()));
    }
    return Future.succeededFuture(0);
  }

  private Future<?> print(Terminal terminal, List<FailedMessage> messages) {
    count += messages.size();
    if (client.json()) {
      messages.forEach(message -> terminal.out().println(ValueJson.toText(JavaValues.toValue(message))));
    } else {
      messages.forEach(message -> lines(terminal, message)
          .forEach(line -> terminal.out().println(TextTable.plain(line))));
    }
    return Future.succeededFuture();
  }

  /** Errors are sentences, which a table would cut. */
  private List<String> lines(Terminal terminal, FailedMessage message) {
    String arguments = client.shown(terminal, ValueJson.toText(message.call().args()));
    String age = Ages.text(message.agoMs());
    List<String> lines = new ArrayList<>(List.of(message.actor() + "  id " + message.id() + "  "
        + (message.waits() ? "waits for " + age
            : "failed " + (message.times() > 1 ? message.times() + " times, last " : "") + age + " ago") + "  "
        + message.reminder().map(name -> "reminder '" + name + "': ").orElse(message.call().object() + ".")
        + message.call().op() + " " + (id.isEmpty() ? HoldfastException.shortened(arguments) : arguments)));
    Stream.of(message.error()).filter(error -> !error.isEmpty()).forEach(error -> lines.add("    " + error));
    if (stacks.add(message.stack().lines().filter(line -> line.matches("\\s.*")).toList())) {
      message.stack().lines().forEach(line -> lines.add("      " + line.replace("\t", "  ")));
    }
    return lines;
  }

  private int end(Terminal terminal) {
    if (count == 0 && leftOut == 0 && !id.isEmpty()) {
      terminal.say(TextTable.plain("no message with the id " + id + " has failed or waits, or its target is running "
          + "it; 'holdfast failed' lists the ids"));
      return ExitCode.FAILED;
    } else if (retry || discard) {
      terminal.out().println(client.json() ? new JsonObject().put(retry ? "retried" : "discarded", count)
          : (retry ? "Retried " : "Discarded ") + count + (count == 1 ? " message." : " messages."));
    } else if (count == 0 && !client.json()) {
      terminal.out().println("No message has failed or waits.");
    }
    if (leftOut > 0) {
      terminal.say(leftOut + (leftOut == 1 ? " actor was" : " actors were") + " left out; run this again later");
    }
    return leftOut > 0 ? ExitCode.FAILED : ExitCode.OK;
  }
}

package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOperations;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ls", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = "List the named objects of a host and its cluster, sorted by name.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast ls                        list all objects",
      "  holdfast ls orders/ --type queue   list queues whose names begin with orders/",
      "  holdfast ls --limit 10 --json      list the first ten as JSON, one object per line",
      "",
      "Exit codes: 0 success, even if there is nothing to list; 1 the host refused; 2 bad usage; 3 no "
          + "connection, or access denied."
    })
@ApiStatus.Internal
public final class LsCommand implements CliCommand {
  private static final int PAGE = 1000;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", arity = "0..1", paramLabel = "PREFIX", defaultValue = "",
      description = "List only names that begin with this.")
  private String prefix;

  @Option(names = "--type", paramLabel = "TYPE", defaultValue = "", description = "List only objects of this type.")
  private String type;

  @Option(names = "--limit", paramLabel = "N", description = "List at most N objects (default: all).")
  private Long limit;

  @Override
  public Future<Integer> run(Terminal terminal) {
    if (limit != null && limit < 1) {
      throw UsageException.of("--limit", limit, "use a whole number, 1 or more");
    }
    return client.converse(terminal, objects ->
        Future.future(done -> page(terminal, objects, "", limit == null ? Long.MAX_VALUE : limit, done)));
  }

  /** All pages share one promise: a chain of futures would take a part of the stack for each. */
  private void page(Terminal terminal, SharedObjects objects, String after, long left, Promise<Integer> done) {
    objects.host().list(prefix, type, after, (int) Math.min(PAGE, left)).andThen(page -> {
      if (page.succeeded()) {
        terminal.out().print(text(page.result().objects(), after.isEmpty())); // at once: each print is a system call
        terminal.out().flush();
      }
    }).onFailure(done::fail).onSuccess(page -> {
      long rest = left - page.objects().size();
      if (page.next().isEmpty() || rest == 0) {
        done.complete(ExitCode.OK);
      } else {
        page(terminal, objects, page.next().get(), rest, done);
      }
    });
  }

  private String text(List<HostOperations.Listed> listed, boolean first) {
    StringBuilder text = new StringBuilder();
    if (client.json()) {
      listed.forEach(object -> text.append(new JsonObject().put("name", object.name()).put("type", object.type())
          .put("incarnation", object.incarnation()).put("host", object.host()).encode())
          .append(System.lineSeparator()));
      return text.toString();
    }
    int nameWidth = Math.max(4, listed.stream().mapToInt(object -> object.name().length()).max().orElse(0));
    int typeWidth = Math.max(4, listed.stream().mapToInt(object -> object.type().length()).max().orElse(0));
    if (first) {
      text.append(cell("NAME", nameWidth)).append(cell("TYPE", typeWidth)).append("HOST")
          .append(System.lineSeparator());
    }
    listed.forEach(object -> text.append(cell(object.name(), nameWidth)).append(cell(object.type(), typeWidth))
        .append(object.host()).append(System.lineSeparator()));
    return text.toString();
  }

  private static String cell(String text, int width) {
    return text + " ".repeat(width + 2 - text.length());
  }
}

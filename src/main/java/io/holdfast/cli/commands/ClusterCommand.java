package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.Partitioning;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "cluster", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show the hosts of a cluster, and change which of them keep the objects.",
      "Any host takes these commands and passes them on to the leader."
    },
    subcommands = {ClusterCommand.Status.class, ClusterCommand.Add.class, ClusterCommand.Remove.class,
        ClusterCommand.Move.class, ClusterCommand.Divide.class},
    synopsisSubcommandLabel = "COMMAND",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast cluster status                   list the hosts, and say whether one may be lost",
      "  holdfast cluster move                     hand the objects over, for example before a restart",
      "  holdfast cluster remove 10.0.0.3:7880     take away the vote of a host that is gone for good",
      "  holdfast cluster add 10.0.0.4:7880        give another host a vote and a copy of the objects",
      "  holdfast cluster partitions 12            divide the cluster, so that more hosts carry more",
      "",
      "HOST is an address or the beginning of an id, both as 'status' shows them.",
      "Exit codes: 0 success; 1 the host refused, or 'status' found objects without a leader; 2 bad usage; 3 no "
          + "connection, or access denied."
    })
@ApiStatus.Internal
public final class ClusterCommand implements CliCommand {
  private static final OperationModel STATUS = TypeModel.of(HostOperations.class).operation("cluster_status");
  /** Longer than a host waits for another to be emptied, so that its answer arrives. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(11);

  @Override
  public Future<Integer> run(Terminal terminal) {
    throw new UsageException("cluster: give a command: status, add, remove, move or partitions; see 'holdfast cluster "
        + "--help'");
  }

  @Command(name = "status", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"List the hosts of the cluster, and say whether it survives the loss of one.",
          "BEHIND is the number of entries that the host's copy of the objects lacks. ROLE 'owner' is the leader. The "
              + "command also works while there is no leader; the exit code is 1 then.",
          "With partitions, it also lists these, and the losses of hosts that would stop some. The exit code is 1 "
              + "while any partition is stopped."})
  static final class Status implements CliCommand {
    @Mixin
    private ClientOptions client;

    @Option(names = "--all", description = "List all partitions, losses and tags, however many there are.")
    private boolean all;

    @Override
    public Future<Integer> run(Terminal terminal) {
      return client.converse(terminal, objects -> objects.call("", "cluster_status", Arguments.none()).map(value -> {
        ClusterStatus status = (ClusterStatus) STATUS.resultObject(value);
        if (client.json()) {
          terminal.out().println(ValueJson.toText(value));
        } else if (status.partitioning().isPresent()) {
          new PartitionTables(status, all).print(terminal.out());
        } else {
          table(status.hosts()).forEach(terminal.out()::println);
          terminal.out().println(status.summary());
        }
        return status.available() ? ExitCode.OK : ExitCode.FAILED;
      }));
    }

    private static List<String> table(List<ClusterHost> hosts) {
      List<String[]> rows = Stream.concat(Stream.<String[]>of(new String[] {"HOST", "ADDRESS", "ROLE", "BEHIND",
          "VERSION"}), hosts.stream().map(Status::row)).toList();
      int[] widths = new int[rows.get(0).length];
      for (String[] row : rows) {
        for (int i = 0; i < row.length; i++) {
          widths[i] = Math.max(widths[i], row[i].length());
        }
      }
      String form = String.format(Locale.ROOT, "%%-%ds  %%-%ds  %%-%ds  %%%ds  %%s", widths[0], widths[1], widths[2],
          widths[3]);
      return rows.stream().map(row -> String.format(Locale.ROOT, form, (Object[]) row)).toList();
    }

    private static String[] row(ClusterHost host) {
      String role = host.owner() ? "owner" : host.voter() ? "voter" : "no vote";
      return new String[] {host.id(), host.address().isEmpty() ? "-" : host.address(),
          host.present() ? role : role + ", away", host.behind().map(String::valueOf).orElse("-"),
          host.version().isEmpty() ? "-" : host.version()};
    }
  }

  /** A command that changes the cluster. */
  private abstract static class Change implements CliCommand {
    @Mixin
    private ClientOptions client;

    /** Gives the id of the host. */
    abstract Future<String> change(HostOperations cluster);

    /** Says what was done to the host. */
    abstract String done(boolean isDivided);

    /** Says what takes long in a cluster with partitions; empty if nothing does. */
    Optional<String> delay() {
      return Optional.empty();
    }

    @Override
    public final Future<Integer> run(Terminal terminal) {
      return client.converse(terminal, objects -> objects.host().clusterStatus().transform(status -> {
        // A user may be allowed the change without the status.
        boolean isDivided = status.succeeded() && status.result().partitioning().isPresent();
        delay().filter(text -> isDivided && !client.json()).ifPresent(terminal::say);
        return change(isDivided || status.failed() ? objects.within(objects.host(), LONGEST_CHANGE) : objects.host())
            .map(host -> {
              terminal.out().println(client.json() ? new JsonObject().put("host", host).encode()
                  : "host " + host + " " + done(isDivided));
              return ExitCode.OK;
            });
      }));
    }
  }

  @Command(name = "add", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Give a host of the cluster a vote and a copy of all objects.",
          "The first three hosts get a vote by themselves. A host whose vote was taken away gets it back only this "
              + "way.",
          "With partitions, each host gets its share by itself, unless it was removed. This command undoes that."})
  static final class Add extends Change {
    @Parameters(index = "0", paramLabel = "HOST", description = "Its address, or the beginning of its id.")
    private String host;

    @Override
    Future<String> change(HostOperations cluster) {
      return cluster.clusterAdd(host);
    }

    @Override
    String done(boolean isDivided) {
      return isDivided ? "gets its share of the partitions; 'holdfast cluster status' shows how far that is" : "votes";
    }
  }

  @Command(name = "remove", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Take a host's vote away, before it is stopped for good or when it is lost for ever.",
          "With partitions, other hosts get its copies first. The command waits up to ten minutes for that; if it "
              + "ends earlier, the moves go on."})
  static final class Remove extends Change {
    @Parameters(index = "0", paramLabel = "HOST", description = "Its address, or the beginning of its id.")
    private String host;

    @Override
    Future<String> change(HostOperations cluster) {
      return cluster.clusterRemove(host);
    }

    @Override
    Optional<String> delay() {
      return Optional.of("waiting until other hosts have its copies, which may take minutes…");
    }

    @Override
    String done(boolean isDivided) {
      return isDivided ? "keeps no partition any more, and can be stopped" : "no longer votes";
    }
  }

  @Command(name = "move", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Hand the objects over to another host that votes. Calls wait for a moment and continue there.",
          "With partitions, this moves the lead of partition 0 only. A host that is stopped hands over all by "
              + "itself."})
  static final class Move extends Change {
    @Parameters(index = "0", arity = "0..1", paramLabel = "HOST",
        description = "Its address, or the beginning of its id (default: the host with the most recent copy).")
    private String host;

    @Override
    Future<String> change(HostOperations cluster) {
      return cluster.clusterMove(Optional.ofNullable(host));
    }

    @Override
    String done(boolean isDivided) {
      return isDivided ? "leads partition 0" : "is the leader";
    }
  }

  @Command(name = "partitions", mixinStandardHelpOptions = true, versionProvider = VersionText.class,
      sortOptions = false,
      description = {"Divide the cluster into partitions, each with its own leader and copies. This cannot be undone, "
          + "and the number cannot be changed.",
          "New actors, and new objects whose names begin with {tag}, are then spread over all hosts. Tags and types "
              + "of actors that are in use stay in partition 0; the command lists them."})
  static final class Divide implements CliCommand {
    private static final long LOOK_EVERY_MS = 250;
    private static final int MOST_LOOKS = 480;

    @Mixin
    private ClientOptions client;

    @Parameters(index = "0", paramLabel = "N", description = "How many partitions, 2 to "
        + PartitionLayout.MOST_PARTITIONS + ".")
    private int count;

    @Override
    public Future<Integer> run(Terminal terminal) {
      if (count < 2 || count > PartitionLayout.MOST_PARTITIONS) {
        throw new UsageException("cluster partitions: N is 2 to " + PartitionLayout.MOST_PARTITIONS + ", not " + count);
      }
      // The status comes first, so that a user who may not see it is refused before anything has changed.
      return client.converse(terminal, (vertx, objects) -> objects.host().clusterStatus()
          .compose(before -> objects.host().clusterPartitions(count))
          .compose(divided -> whenAllRun(vertx, objects.host(), MOST_LOOKS)).map(status -> print(terminal, status)));
    }

    private static Future<ClusterStatus> whenAllRun(Vertx vertx, HostOperations cluster, int looks) {
      return cluster.clusterStatus().compose(status -> looks == 0 || status.available()
          && status.partitioning().isPresent() ? Future.succeededFuture(status)
          : vertx.timer(LOOK_EVERY_MS).compose(passed -> whenAllRun(vertx, cluster, looks - 1)));
    }

    private int print(Terminal terminal, ClusterStatus status) {
      Partitioning divided = status.partitioning().orElseThrow(() -> new Unavailable("the cluster is divided, but "
          + "this host has not heard of that; ask another with 'holdfast cluster status'"));
      if (client.json()) {
        terminal.out().println(new JsonObject().put("partitions", count).put("available", status.available())
            .put("kept_actor_types", divided.keptActorTypes()).put("kept_tags", divided.keptTags())
            .put("kept_tags_total", divided.keptTagsTotal()).encode());
      } else {
        terminal.out().println("The cluster has " + count + " partitions.");
        PartitionTables.keptTags(divided, false).ifPresent(terminal.out()::println);
        if (!divided.keptActorTypes().isEmpty()) {
          terminal.out().println("The actors of these types stay in partition 0: "
              + TextTable.plain(String.join(", ", divided.keptActorTypes())) + ".");
        }
        terminal.out().println(divided.keptTags().isEmpty() && divided.keptActorTypes().isEmpty()
            ? "All actors, and all names that begin with a {tag}, are spread. Other names stay in partition 0."
            : "To spread them too, export the objects, and import them into a new cluster with --partitions.");
      }
      if (!status.available()) {
        terminal.say(TextTable.plain(status.summary()));
      }
      return status.available() ? ExitCode.OK : ExitCode.FAILED;
    }
  }
}

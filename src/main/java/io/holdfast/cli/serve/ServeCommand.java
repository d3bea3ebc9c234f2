package io.holdfast.cli.serve;

import io.holdfast.access.BadUsersFile;
import io.holdfast.access.NamePattern;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.routing.AuditLog;
import io.holdfast.model.Names;
import io.holdfast.server.ServeInput;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "serve", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Host shared objects until SIGTERM or Ctrl-C.",
      "Prints one line when it accepts clients:",
      "READY {\"node\":…,\"bridge\":…,\"python\":…,\"http\":…,\"data\":…,\"version\":…}."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast serve                                     keep data and the generated key in ./data",
      "  holdfast serve --declare jobs=queue,maxsize=1000 --declare hits=counter",
      "  holdfast serve --bridge 0.0.0.0:7870 --data /var/lib/holdfast",
      "  holdfast serve --classpath build/classes --deploy bob=com.example.Employee,salary=1000",
      "  holdfast serve --cluster 10.0.0.1:7880 --join 10.0.0.2:7880,10.0.0.3:7880 --expect 3 \\",
      "                 --cluster-secret-file secret",
      "",
      "For Python's multiprocessing managers, --declare says what a registered typeid returns:",
      "  --declare get_job_q=queue          one queue that all callers share",
      "  --declare 'get_queue({0})=queue'   one queue per argument",
      "  --declare 'AioQueue()=queue'       a new queue on each call",
      "",
      "Options override the environment, which overrides --config FILE. docs/settings.md lists all settings.",
      "Exit codes: 0 stopped by SIGTERM or Ctrl-C; 1 failed, and another start may succeed; 2 a setting is wrong."
    })
@ApiStatus.Internal
public final class ServeCommand implements CliCommand {
  @Option(names = "--config", paramLabel = "FILE",
      description = "Read settings from this JSON file. docs/settings.md lists all of them.")
  private String config;

  @Option(names = "--bridge", paramLabel = "HOST:PORT",
      description = "Listen here for clients in any language (default 127.0.0.1:7870). Port 0: any free port; off: "
          + "not at all.")
  private String bridge;

  @Option(names = "--python", paramLabel = "HOST:PORT",
      description = "Listen here for Python's multiprocessing.managers (default 127.0.0.1:7871); port 0 and off as "
          + "above.")
  private String python;

  @Option(names = "--http", paramLabel = "HOST:PORT",
      description = "Serve the dashboard, metrics and health here (default 127.0.0.1:7872); port 0 and off as above. "
          + "Beyond this machine it needs TLS or a proxy.")
  private String http;

  @Option(names = "--authkey-file", paramLabel = "FILE",
      description = "The file with the key that clients share (default: the variable HOLDFAST_AUTHKEY, else authkey in "
          + "the data directory, generated at the first start).")
  private String authkeyFile;

  @Option(names = "--users", paramLabel = "FILE",
      description = "Also admit the users and tokens in this file, which 'holdfast users' writes.")
  private String users;

  @Option(names = "--data", paramLabel = "DIR", description = "Keep objects and the key in this directory (default "
      + "./data).")
  private String data;

  @Option(names = "--in-memory", arity = "0",
      description = "Keep objects in memory only; they are lost when the host stops.")
  private Boolean inMemory;

  @Option(names = "--declare", paramLabel = "NAME=TYPE[,option=value…]",
      description = "Create this object if it does not exist; repeatable. docs/operations.md lists types and options.")
  private List<String> declare;

  @Option(names = "--fresh", paramLabel = "NAME",
      description = "Remove this object first, if an earlier run has left it; repeatable. A * at the end stands for "
          + "any text.")
  private List<String> fresh = List.of();

  @Option(names = "--deploy", paramLabel = "NAME=CLASS[,option=value…]",
      description = "Create an object of your own class; repeatable. Options are the parameters of its constructor.")
  private List<String> deploy;

  @Option(names = "--actors", paramLabel = "CLASS", split = ",",
      description = "Run the actors of these classes of yours; repeatable. docs/actors.md shows how.")
  private List<String> actors;

  @Option(names = "--tasks", paramLabel = "CLASS[:N]", split = ",",
      description = "Run the tasks of actors with this class of yours, at most N at once (default 100); repeatable.")
  private List<String> tasks;

  @Option(names = "--grace", paramLabel = "SECONDS",
      description = "How long running tasks of actors may still take after SIGTERM or Ctrl-C (default 3).")
  private Integer grace;

  @Option(names = "--classpath", paramLabel = "PATH",
      description = "Jars and directories with the classes of --deploy, --actors and --tasks.")
  private List<String> classpath;

  @Option(names = "--cluster", paramLabel = "HOST:PORT", arity = "0..1", fallbackValue = "cluster.xml",
      description = "Be a host of a cluster, at this address. Needs --cluster-secret-file. docs/cluster.md shows how.")
  private String cluster;

  @Option(names = "--cluster-event-bus-port", paramLabel = "PORT",
      description = "Open the event bus at this port (default: that of --cluster plus 330).")
  private Long clusterEventBusPort;

  @Option(names = "--cluster-log-port", paramLabel = "PORT",
      description = "Take the log and calls of other hosts at this port (default: that of --cluster plus 660).")
  private Long clusterLogPort;

  @Option(names = "--join", paramLabel = "HOST:PORT", split = ",",
      description = "The hosts of the cluster; this one may be among them. A later host needs only one.")
  private List<String> join;

  @Option(names = "--expect", paramLabel = "HOSTS",
      description = "Begin a new cluster as soon as so many hosts are there; 3 survive the loss of one.")
  private Long expect;

  @Option(names = "--partitions", paramLabel = "COUNT",
      description = "Divide a new cluster, so that its hosts share actors and objects with a {tag} (default 1).")
  private Long partitions;

  @Option(names = "--cluster-name", paramLabel = "NAME", description = "The name of the cluster (default holdfast).")
  private String clusterName;

  @Option(names = "--cluster-secret-file", paramLabel = "FILE",
      description = "The secret that all hosts of the cluster share, at least 16 bytes.")
  private String clusterSecret;

  @Option(names = "--cluster-config", paramLabel = "FILE",
      description = "Find other hosts as this Hazelcast configuration says, for example on Kubernetes.")
  private String clusterConfig;

  @Option(names = "--cluster-host", hidden = true, description = "The address of this machine, for --cluster FILE.")
  private String clusterHost;

  @Option(names = "--check", description = "Read all settings and files, print every error, and start nothing.")
  private boolean check;

  @Option(names = "--end-with-input", hidden = true,
      description = "End at once when standard input does: for a host that belongs to the program that started it.")
  private boolean endWithInput;

  @Override
  public Future<Integer> run(Terminal terminal) {
    boolean isPrivate = isPrivate(terminal);
    if (endWithInput && !isPrivate) {
      Thread reader = new Thread(() -> endWith(terminal.in()), "end-with-input");
      reader.setDaemon(true);
      reader.start();
    }
    if (isPrivate) {
      new PrivateHosts(terminal, this::privateSettings, PrivateHosts.IDLE, ServeCommand::halt).serve(Path.of(data));
      return Future.succeededFuture(ExitCode.OK);
    }
    Settings settings = settings(terminal);
    List<NamePattern> removed = new ArrayList<>();
    for (String name : fresh) {
      try {
        removed.add(pattern(name, settings.text(Setting.CLUSTER) != null));
      } catch (UsageException problem) {
        if (!check) {
          throw problem;
        }
        settings.problem(problem);
      }
    }
    if (check) {
      ServeInput.check(settings, terminal);
      settings.warnings().forEach(terminal::say);
      terminal.out().println("the configuration is good");
      return Future.succeededFuture(ExitCode.OK);
    }
    return new ServeProcess(() -> settings(terminal), removed, JsonLog.apply(settings, terminal)).run(settings);
  }

  private static NamePattern pattern(String name, boolean shared) {
    if (shared) {
      throw UsageException.unusable("--fresh", name, "the other hosts of the cluster use its objects, too; "
          + "remove it with 'holdfast call NAME drop'");
    }
    try {
      if (!name.equals("*")) {
        Names.requireValid(name.endsWith("*") ? name.substring(0, name.length() - 1) : name);
      }
      return new NamePattern(name);
    } catch (BadArguments | BadUsersFile e) {
      throw UsageException.unusable("--fresh", name, e.getMessage());
    }
  }

  private static void endWith(InputStream input) {
    try {
      input.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // that is an end, too
    }
    halt();
  }

  private static void halt() {
    Runtime.getRuntime().halt(ExitCode.OK);
  }

  /** False also if a script between the program and this command has given the host other files, or a cluster. */
  private boolean isPrivate(Terminal terminal) {
    return endWithInput && data != null && data.equals(terminal.environment().get(PrivateHosts.VARIABLE))
        && Path.of(data, PrivateHost.SETTINGS).toString().equals(config) && Boolean.TRUE.equals(inMemory)
        && cluster == null && !check;
  }

  private Settings privateSettings(Terminal terminal, Path directory) {
    return settings(terminal, directory.resolve(PrivateHost.SETTINGS).toString(), directory.toString());
  }

  private Settings settings(Terminal terminal) {
    return settings(terminal, config, data);
  }

  private Settings settings(Terminal terminal, String config, String data) {
    Settings settings = config == null ? Settings.defaults() : Settings.ofFile(terminal.resolve(config), config);
    settings.override(Setting.BRIDGE, bridge, "--bridge");
    settings.override(Setting.PYTHON, python, "--python");
    settings.override(Setting.HTTP, http, "--http");
    settings.override(Setting.ACCESS_USERS, users, "--users");
    settings.override(Setting.DATA, data, "--data");
    settings.override(Setting.IN_MEMORY, inMemory, "--in-memory");
    settings.override(Setting.DECLARE, declare, "--declare");
    settings.override(Setting.DEPLOY, deploy, "--deploy");
    settings.override(Setting.ACTORS, actors, "--actors");
    settings.override(Setting.TASKS, tasks, "--tasks");
    settings.override(Setting.GRACE, grace == null ? null : 1_000L * grace, "--grace");
    settings.override(Setting.CLASSPATH, classpath, "--classpath");
    settings.override(Setting.CLUSTER, cluster, "--cluster");
    if (clusterHost != null) {
      settings.clusterHost(clusterHost);
    }
    settings.override(Setting.CLUSTER_EVENT_BUS_PORT, clusterEventBusPort, "--cluster-event-bus-port");
    settings.override(Setting.CLUSTER_LOG_PORT, clusterLogPort, "--cluster-log-port");
    settings.override(Setting.CLUSTER_JOIN, join, "--join");
    settings.override(Setting.CLUSTER_EXPECT, expect, "--expect");
    settings.override(Setting.CLUSTER_PARTITIONS, partitions, "--partitions");
    settings.override(Setting.CLUSTER_NAME, clusterName, "--cluster-name");
    settings.override(Setting.CLUSTER_SECRET, clusterSecret, "--cluster-secret-file");
    settings.override(Setting.CLUSTER_CONFIG, clusterConfig, "--cluster-config");
    if (authkeyFile == null && terminal.environment().containsKey(AuthKey.VARIABLE)) {
      settings.forget(Setting.AUTHKEY_FILE); // the environment overrides the file
    }
    settings.override(Setting.AUTHKEY_FILE, authkeyFile, "--authkey-file");
    if (endWithInput && !settings.isGiven(Setting.LOG_LEVELS)) { // its program may never read the log's pipe
      settings.override(Setting.LOG_LEVELS, List.of(AuditLog.LOGGER + "=off"), "--end-with-input");
    }
    return settings;
  }
}

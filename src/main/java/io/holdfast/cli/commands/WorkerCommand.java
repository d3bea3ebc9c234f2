package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.WorkDirectory;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "worker", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Run your Python actors, classes and functions for the clients of a host.",
      "The processes import MODULE from the current directory and offer its public classes and functions. With "
          + "MODULE:MANAGER they offer what this manager class has registered. They run until SIGTERM or Ctrl-C, and "
          + "their calls then have --grace seconds to finish. They attach again when the host was away. Needs Python "
          + "3.8 or later on the PATH: python3, or on Windows python or py."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast worker staff                  offer the classes and functions of staff.py",
      "  holdfast worker staff --dev            the same, with a debugger, logs and reloads",
      "  holdfast worker server:Office          offer what the manager class Office of server.py has registered",
      "  holdfast worker staff --processes 4 --at host:7871 --authkey-file host.key",
      "  holdfast worker shop --at db-1:7870,db-2:7870 --trust ca.pem --user shop --authkey-file shop.key",
      "",
      "Exit codes: 0 stopped; 2 bad usage, no usable Python, or a module that cannot be imported."
    })
@ApiStatus.Internal
public final class WorkerCommand implements CliCommand {
  private static final String PROGRAM = "worker.py";
  private static final int OLDEST = 8;
  private static final Pattern VERSION = Pattern.compile("3\\.(\\d+)");
  /** Cleaners of temporary directories delete what nobody has touched for days. */
  private static final long TOUCH_HOURS = 6;
  private static final long LONGEST_GRACE_S = 31_536_000;

  @Parameters(index = "0", paramLabel = "MODULE[:MANAGER]", description = "What to offer.")
  private String code;

  @Option(names = "--at", paramLabel = "HOST:PORT",
      description = "The address of the host's Python listener (default 127.0.0.1:7871), or of its bridge (with "
          + "--bridge, default 127.0.0.1:7870). Separate the bridges of several hosts by commas.")
  private String at;

  @Option(names = "--bridge", description = "Connect to the bridge, and run only the module's actors and their tasks. "
      + "Implied by --user, --trust, --idle, and the address of a bridge in --at.")
  private boolean bridge;

  @Option(names = "--authkey-file", paramLabel = "FILE",
      description = "The file with the host's key (default: the variable HOLDFAST_AUTHKEY, else data/authkey).")
  private String authkeyFile;

  @Option(names = "--user", paramLabel = "NAME", description = "Connect as this user, whose permissions the actors "
      + "then have. The key must be the user's.")
  private String user;

  @Mixin
  private ClientTls tls = new ClientTls();

  @Option(names = "--name", paramLabel = "NAME", description = "The name that others see (default: the module's).")
  private String name;

  @Option(names = "--processes", paramLabel = "N", description = "How many processes have actors and objects, and how "
      + "many others run functions (default: one for each processor).")
  private Integer processes;

  @Option(names = "--grace", paramLabel = "SECONDS", defaultValue = "30", description = "How long calls may still run "
      + "after SIGTERM or Ctrl-C (default ${DEFAULT-VALUE}). A second signal ends them at once.")
  private double grace;

  @Option(names = "--idle", paramLabel = "SECONDS", description = "A process that is frozen for so long loses its "
      + "calls to the others (default 15). One that computes is not frozen.")
  private Double idle;

  @Option(names = "--dev", description = "Run everything in one process that has the terminal for breakpoint(), shows "
      + "logs, and reloads when a source file changes.")
  private boolean dev;

  @Override
  public Future<Integer> run(Terminal terminal) {
    if (at != null) {
      ClientOptions.hostsOf(at);
    }
    tls.check(terminal);
    if (processes != null && processes < 1) {
      throw UsageException.of("--processes", processes, "use 1 or more");
    }
    if (processes != null && dev) {
      throw UsageException.of("--processes", processes, "leave it out, because --dev has one process");
    }
    if (!(grace >= 0 && grace <= LONGEST_GRACE_S)) {
      throw UsageException.of("--grace", grace, "use a number of seconds from 0 to " + LONGEST_GRACE_S);
    }
    AuthKey key = AuthKey.ofClient(terminal, authkeyFile, user);
    String python = terminal.python().orElseThrow(() -> new UsageException("worker: " + Terminal.PYTHON
        + " is not on the PATH; install Python 3." + OLDEST + " or later"));
    return Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> {
      requireVersion(python);
      try {
        return work(terminal, python, key);
      } catch (IOException e) {
        throw new UsageException("worker: cannot start " + python + ": " + AuthKey.reason(e));
      } catch (InterruptedException e) {
        throw new IllegalStateException("nobody interrupts this thread", e);
      }
    }, task -> new Thread(task, "worker").start())).recover(failure ->
        Future.failedFuture(failure.getCause() instanceof UsageException usage ? usage : failure));
  }

  private static void requireVersion(String python) {
    String said;
    try {
      Process process = new ProcessBuilder(python, "-c", "import sys; print('{0}.{1}'.format(*sys.version_info))")
          .redirectErrorStream(true).start();
      process.getOutputStream().close();
      said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      said = AuthKey.reason(e);
    }
    Matcher version = VERSION.matcher(said);
    if (!version.matches()) {
      throw UsageException.unusable("worker", python, "it is no Python 3 (" + UsageException.shown(said)
          + "); put Python 3." + OLDEST + " or later on the PATH as " + Terminal.PYTHON);
    } else if (Integer.parseInt(version.group(1)) < OLDEST) {
      throw UsageException.unusable("worker", python, "it is Python " + said + "; put Python 3." + OLDEST
          + " or later on the PATH as " + Terminal.PYTHON);
    }
  }

  private int work(Terminal terminal, String python, AuthKey key) throws IOException, InterruptedException {
    try (WorkDirectory work = WorkDirectory.in(Path.of(System.getProperty("java.io.tmpdir")));
        InputStream packed = WorkerCommand.class.getResourceAsStream("/io/holdfast/cli/" + PROGRAM)) {
      Path directory = work.path();
      Path program = directory.resolve(PROGRAM);
      Files.copy(packed, program);
      ProcessBuilder command = new ProcessBuilder(command(python, program, key))
          .directory(terminal.directory().toFile()).redirectOutput(ProcessBuilder.Redirect.INHERIT)
          .redirectError(ProcessBuilder.Redirect.INHERIT)
          .redirectInput(dev ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE);
      Process workers = command.start(); // they watch that pipe, or else their parent, and end with this process
      AtomicBoolean stopped = new AtomicBoolean();
      terminal.signals().onEachStop(() -> {
        if (stopped.getAndSet(true)) {
          workers.destroyForcibly();
        } else {
          askToStop(workers);
        }
      });
      while (!workers.waitFor(TOUCH_HOURS, TimeUnit.HOURS)) {
        FileTime now = FileTime.fromMillis(System.currentTimeMillis());
        Files.setLastModifiedTime(program, now);
        Files.setLastModifiedTime(directory, now);
      }
      return stopped.get() ? ExitCode.OK : workers.exitValue();
    }
  }

  /** Windows has no SIGTERM, and the process may have another console. There, a byte of input stands for it. */
  private static void askToStop(Process workers) {
    if (workers.supportsNormalTermination()) {
      workers.toHandle().destroy(); // the process itself would close its input, too
      return;
    }
    try {
      workers.outputWriter().append('.').flush();
    } catch (IOException ended) {
      // nothing is left to stop
    }
  }

  private List<String> command(String python, Path program, AuthKey key) {
    List<String> command = new ArrayList<>(List.of(python, program.toString(), code, "--grace=" + grace,
        "--end-with-input"));
    command.addAll(tls.arguments());
    addIfGiven(command, "--at", at);
    if (bridge) {
      command.add("--bridge");
    }
    addIfGiven(command, "--idle", idle);
    if (!key.origin().equals(AuthKey.VARIABLE)) {
      command.add("--authkey-file=" + key.origin());
    }
    addIfGiven(command, "--user", user);
    addIfGiven(command, "--name", name);
    addIfGiven(command, "--processes", processes);
    if (dev) {
      command.add("--dev");
    }
    return command;
  }

  private static void addIfGiven(List<String> command, String option, Object value) {
    if (value != null) {
      command.add(option + "=" + value);
    }
  }
}

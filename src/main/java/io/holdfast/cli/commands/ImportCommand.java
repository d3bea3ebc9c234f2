package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.backup.AdmittedClasses;
import io.holdfast.journal.tools.BadExport;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.PrivateFiles;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast journal import}. */
@Command(name = "import", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {"Restore an export into a data directory that has no journal yet.",
        "If any line is invalid, nothing is written."})
final class ImportCommand extends ImportingCommand {
  @Parameters(index = "0", paramLabel = "FILE", description = "The exported file, or - for standard input.")
  private String file;

  @Option(names = "--partitions", paramLabel = "N", defaultValue = "1", description = "Divide the objects among N "
      + "partitions (default 1). Without --hosts, start the host with --cluster then, and let the others join it.")
  private int partitions;

  @Option(names = "--keep-numbers", description = "Keep the sessions of clients, and let the numbers of states, facts, "
      + "messages and deliveries go on without a jump. Only for a planned move: the export has every change, and is "
      + "imported once.")
  private boolean keepNumbers;

  @Option(names = "--classes", paramLabel = "NAME", split = ",", description = "The Java packages and classes that "
      + "the states of durable objects may name, because the host runs their code. The JDK's are always allowed.")
  private List<String> classes = new ArrayList<>();

  @Override
  Optional<AdmittedClasses> admitted() {
    return Optional.of(new AdmittedClasses(classes));
  }

  @Override
  int work(Terminal terminal) throws IOException {
    requireShape(partitions);
    List<ObjectType> types = types(terminal);
    Path path = terminal.resolve(file);
    if (!file.equals("-") && !Files.isReadable(path)) {
      throw UsageException.unusable("FILE", file, "no such file, or it cannot be read; give an exported file");
    }
    PrivateFiles.directory(data(terminal), "--data");
    OptionalLong wallMs = keepNumbers ? OptionalLong.empty() : OptionalLong.of(System.currentTimeMillis());
    Export pipe = () -> file.equals("-") ? terminal.in() : Files.newInputStream(path);
    try {
      if (!file.equals("-") && Files.isRegularFile(path)) {
        importFile(terminal, types, path, partitions, wallMs);
      } else if (partitions == 1) {
        importExport(terminal, types, pipe, partitions, wallMs);
      } else {
        try (WorkDirectory work = WorkDirectory.in(data(terminal))) { // a pipe cannot be read twice
          Path draft = work.newFile();
          try (InputStream in = pipe.fromStart(); OutputStream out = Files.newOutputStream(draft)) {
            in.transferTo(out);
          }
          importFile(terminal, types, draft, partitions, wallMs);
        }
      }
    } catch (BadExport bad) {
      throw new UsageException((file.equals("-") ? "standard input" : file) + ", " + bad.getMessage());
    }
    return ExitCode.OK;
  }
}

package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.object.SharedObject;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands leave on the disk when a signal or a power failure ends them. */
@LongTest
class InterruptedCommandsIT {
  private static final String HEADER = "{\"holdfast\":\"export\",\"version\":1,\"node\":\"n\",\"numbers\":9,"
      + "\"sessions\":true}\n";
  private static final String OBJECT = "{\"object\":\"o\",\"incarnation\":7,\"type\":\"brake\",\"options\":{},"
      + "\"fact_number\":0}\n";
  private static final String END = "{\"end\":true,\"objects\":1,\"facts\":0,\"sessions\":0,\"answers\":0,"
      + "\"drops\":0}\n";
  private static final String TYPES = " --deploy o=" + BrakeObject.class.getName();

  @TempDir
  private Path directory;
  private Path out;

  /** Holds a command up in the middle of its work. */
  @SharedType("brake")
  public interface Brake {
    @Operation
    Future<Void> press();
  }

  /** Its constructor never returns in a process with the variable {@code BRAKE}. */
  public static final class BrakeObject extends SharedObject<BrakeObject.Fact> implements Brake {
    sealed interface Fact {
    }

    record Pressed() implements Fact {
    }

    BrakeObject() {
      if (System.getenv("BRAKE") != null) {
        System.out.println("braking");
        new CompletableFuture<Void>().join();
      }
    }

    @Override
    public Future<Void> press() {
      return Future.succeededFuture();
    }

    @Override
    protected void apply(Fact fact) {
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.of();
    }
  }

  @BeforeEach
  void makeAJournal() throws Exception {
    out = Files.createDirectory(directory.resolve("out"));
    Files.writeString(directory.resolve("backup"), HEADER + OBJECT + END);
    run("journal import backup" + TYPES);
  }

  private void run(String command) throws Exception {
    succeeded(CommandRun.run(directory, Map.of(), command.split(" ")));
  }

  private CommandRun begin(String command) throws Exception {
    CommandRun process = CommandRun.fork(directory, Map.of("BRAKE", "on"), (command + TYPES).split(" "));
    process.awaitLine("braking");
    return process;
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal export out/file", "journal import --data out --hosts 3 --partitions 2 backup"})
  void sigtermLeavesNothing(String command) throws Exception {
    try (CommandRun process = begin(command)) {
      assertThat(out).isNotEmptyDirectory();
      assertThat(process.terminate().ended().code()).isEqualTo(143);
    }
    assertThat(out).isEmptyDirectory();
  }

  @Test
  void theNextCommandRemovesWhatAKillHasLeftButNotTheFilesOfARunningCommand() throws Exception {
    try (CommandRun process = begin("journal export out/killed")) {
      String[] unfinished = out.toFile().list();
      run("journal export out/beside" + TYPES);
      assertThat(out.toFile().list()).contains(unfinished);
      process.kill().ended();
    }
    assertThat(out.resolve("killed")).doesNotExist();
    run("journal export out/next" + TYPES);
    assertThat(out.toFile().list()).containsExactlyInAnyOrder("beside", "next");
  }

  @ParameterizedTest
  @ValueSource(strings = {"users add ana --file out/new", "users add ana --key-file out/new", "journal export out/new"})
  void aFileIsOnTheDiskBeforeItsNameAndBothBeforeTheCommandEnds(String command) throws Exception {
    Path events = directory.resolve("events.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      run(command);
      recording.dump(events);
    }
    assertThat(RecordingFile.readAllEvents(events).stream().sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> String.valueOf(event.getString("path")).replaceAll("/holdfast-unfinished.*/draft.*", "/draft")))
        .containsSubsequence(out + "/draft", out.toString());
    assertThat(out.toFile().list()).containsExactly("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve("new")))).isEqualTo("rw-------");
  }
}

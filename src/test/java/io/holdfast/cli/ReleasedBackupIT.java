package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.KeptHost;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.value.Value;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of this build and of 0.5 take turns in one archive, at a host of either. */
@ReleaseTest
@Tag("lane:tools") @Tag("archive")
class ReleasedBackupIT {
  private static final Path RELEASED = Path.of("src/test/released/124251ae/host.jar").toAbsolutePath();

  @TempDir
  private Path directory;

  private CommandRun start(boolean isReleased, String arguments) throws IOException {
    List<String> command = HostJvm.commandFrom((isReleased ? RELEASED + File.pathSeparator : "") + HostJvm.CLASS_PATH);
    command.addAll(List.of(arguments.split(" ")));
    return CommandRun.program(directory, Map.of(), command);
  }

  private Ended run(boolean isReleased, String arguments) throws Exception {
    return succeeded(start(isReleased, arguments).ended());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachVersionContinuesAndRestoresTheBackupsOfTheOther(boolean hostIsReleased) throws Exception {
    try (CommandRun host = start(hostIsReleased,
        "serve --bridge 127.0.0.1:0 --python off --http off --declare hits=counter")) {
      String at = " --at " + host.awaitBridge();
      for (boolean isReleased : new boolean[] {true, false, true, false}) {
        run(false, "call hits add 1" + at);
        assertThat(run(isReleased, "backup run archive --once" + at).err()).isEmpty();
      }
      run(false, "history account/ --since 10mago" + at);
      assertThat(run(!hostIsReleased, "backup check archive").onlyError()).contains("no problems in 4 backups");
      run(false, "backup run archive --once --keep 1ms --yes" + at);
      assertThat(run(true, "backup list archive").onlyError()).contains("2 backups");
    }
    run(!hostIsReleased, "backup restore archive --data restored");
    try (KeptHost restored = KeptHost.start(directory.resolve("restored"))) {
      assertThat(restored.call("hits", "get")).isEqualTo(Value.of(4));
    }
  }
}

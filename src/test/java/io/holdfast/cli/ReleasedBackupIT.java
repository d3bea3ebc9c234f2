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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of this build and of 0.5 take turns in one archive, until the host is upgraded. */
@ReleaseTest
@Tag("lane:tools") @Tag("archive")
class ReleasedBackupIT {
  private static final Path RELEASED = Path.of("src/test/released/124251ae/host.jar").toAbsolutePath();
  private static final String SERVE = "serve --bridge 127.0.0.1:0 --python off --http off --declare hits=counter";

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

  @Test
  void eachVersionContinuesTheBackupsOfTheOtherWhileItCanReadTheLog() throws Exception {
    try (CommandRun host = start(true, SERVE)) {
      String at = " --at " + host.awaitBridge();
      for (boolean isReleased : new boolean[] {true, false, true, false}) {
        run(false, "call hits add 1" + at);
        assertThat(run(isReleased, "backup run archive --once" + at).err()).isEmpty();
      }
      run(false, "history account/ --since 10mago" + at);
      assertThat(run(true, "backup check archive").onlyError()).contains("no problems in 4 backups");
      run(false, "backup run archive --once --keep 1ms --yes" + at);
      assertThat(run(true, "backup list archive").onlyError()).contains("2 backups");
      succeeded(host.terminate().ended());
    }
    assertRestores(true, 4);
    try (CommandRun host = start(false, SERVE)) {
      String at = " --at " + host.awaitBridge();
      run(false, "call hits add 1" + at);
      assertThat(start(true, "backup run archive --once" + at).ended().onlyError()).contains("reads formats up to 5");
      assertThat(run(false, "backup run archive --once" + at).err()).isEmpty();
    }
    assertThat(run(false, "backup check archive").onlyError()).contains("no problems");
    assertRestores(false, 5);
  }

  private void assertRestores(boolean isReleased, int hits) throws Exception {
    run(isReleased, "backup restore archive --data restored-" + hits);
    try (KeptHost restored = KeptHost.start(directory.resolve("restored-" + hits))) {
      assertThat(restored.call("hits", "get")).isEqualTo(Value.of(hits));
    }
  }
}

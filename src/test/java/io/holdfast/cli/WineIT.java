package io.holdfast.cli;

import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the archive and the wheels under Wine, and runs src/test/windows with Java and Python for Windows. */
@ReleaseTest
@Tag("lane:commands") @Tag("packaging")
class WineIT {
  private static final Path ROOT = Path.of("").toAbsolutePath();
  private static final Path TOOLS = ROOT.resolve("target/windows");

  @TempDir
  Path directory;

  @Test
  void theArchiveAndTheWheelsWork() throws Exception {
    assumeMachine(System.getProperty("os.name").equals("Linux") && System.getProperty("os.arch").equals("amd64"),
        "the test under Wine needs Linux on x86-64");
    assumeTrue(Files.exists(TOOLS.resolve("python.exe")), ".ci/release installs Wine, and Java and Python for it");
    String version = CommandRun.run(directory, Map.of(), "--version").out().get(0).split(" ")[1];
    Path archive = Files.createDirectory(directory.resolve("Program Files (x86)"));
    run("tar", "-xzf", ROOT + "/target/holdfast-" + version + ".tar.gz", "--strip-components=1", "-C",
        archive.toString());
    run(PythonScript.assumeForClient().program().toString(), "-m", "pip", "wheel", "--no-deps",
        ROOT + "/clients/python", ROOT + "/clients/python/server");
    try {
      run("wine", "winecfg", "-v", "win10");
      run("wine", TOOLS + "/python.exe", "-m", "venv", "venv");
      run("sh", "-c", "wine venv/Scripts/python.exe -m pip install --no-index *.whl");
      assertThat(run("wine", "venv/Scripts/python.exe", inWine(ROOT.resolve("src/test/windows/test_windows.py")),
          inWine(archive))).containsPattern("Ran [1-9]\\d* tests");
    } finally {
      run("sh", "-c", "wineserver --kill; wineserver --wait"); // only the processes of this prefix
      WorkDirectory.deleteAll(directory.resolve("prefix")); // JUnit would warn about each link
    }
  }

  private String run(String... command) throws IOException {
    return CommandRun.program(directory, Map.of("WINEPREFIX", directory + "/prefix", "WINEDEBUG", "-all",
        "WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=", // no downloads, and no entries in the user's menus
        "WINEPATH", inWine(TOOLS.resolve("Library/lib/jvm/bin")) + ";" + inWine(TOOLS.resolve("Library/bin")),
        "JAVA_HOME", "", "DISPLAY", ""), List.of(command)).output(CommandRun.BUILD_S);
  }

  private static String inWine(Path path) {
    return "Z:" + path.toString().replace('/', '\\');
  }
}

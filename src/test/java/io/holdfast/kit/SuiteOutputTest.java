package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.holdfast.cli.NodeProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuiteOutputTest {
  @TempDir
  Path directory;

  @Test
  void theFirstLineNamesTheFailedTestsOfPython() throws Exception {
    assumeFalse(PythonScript.installed().isEmpty(), "Python is not installed");
    String suite = """
        import unittest
        class T(unittest.TestCase):
            def test_good(self): pass
            def test_wrong(self): self.fail()
            def test_broken(self): 1 / 0
        unittest.main(verbosity=2)
        """;
    Path python = PythonScript.installed().iterator().next().program();
    assertThatThrownBy(() -> PythonScript.run(python, List.of("-c", suite), Map.of(), 60))
        .hasMessageFindingMatch("^.failed: test_broken \\S+, test_wrong \\S+; ");
  }

  @Test
  void theFirstLineNamesTheFailedTestsOfNode() throws Exception {
    NodeProgram.run("--version");
    Path suite = Files.writeString(directory.resolve("suite.mjs"),
        "import test from 'node:test'; test('is good', () => {}); test('is wrong', () => { throw 1; });");
    assertThatThrownBy(() -> NodeProgram.run(suite.toString())).hasMessageStartingWith("[failed: is wrong");
  }
}

package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.python.Pythons.Python;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stock programs use iterators, numpy's numbers, pandas' series and proxies of proxies as with CPython's server. */
@ReleaseTest
@Tag("lane:clients") @Tag("value")
class EverydayValuesIT {
  private static final String SCRIPT = Path.of("src/test/python/everyday_values.py").toAbsolutePath().toString();
  private static final long DEADLINE_S = 120;

  @TempDir
  private Path directory;

  private void assertRight(String python, Map<String, String> environment, String managers) throws Exception {
    try (TestHost host = TestHost.serve(directory);
        CommandRun program = CommandRun.program(Path.of("."), environment, List.of(python, SCRIPT, host.at("python"),
            host.keyFile(), managers))) {
      assertThat(program.output(DEADLINE_S)).isEqualTo("right");
    }
  }

  @Test
  void valuesOfTheStandardLibraryAreUsedAsInPython() throws Exception {
    Python oldest = Pythons.all().get(0);
    assertRight(oldest.executable(), Map.of(), "multiprocessing");
  }

  @Test
  void valuesOfPandasAndNumpyAreUsedAsInPython() throws Exception {
    PythonPackage pandas = PythonPackage.install("pandas");
    assertRight(pandas.python().program().toString(), Map.of("PICKLES_PACKAGES", pandas.folder().toString()),
        "multiprocessing");
  }

  @Test
  void proxiesOfThePackageMultiprocessAreThoseOfItsObjects() throws Exception {
    PythonPackage multiprocess = PythonPackage.install("multiprocess");
    assertRight(multiprocess.python().program().toString(),
        Map.of("PICKLES_PACKAGES", multiprocess.folder().toString()), "multiprocess");
  }
}

package io.holdfast.host.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.ClientInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Clients that do not say which program they are can be told apart. */
class LocalProgramsTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void theProcessOfAConnectionIsFound() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket accepted = server.accept()) {
      Map<Integer, String> found = new LocalPrograms(Path.of("/proc")).of(Set.of(accepted.getPort(), 1));
      assertThat(found).hasSize(1);
      assertThat(found.get(client.getLocalPort())).startsWith("java").endsWith(" " + ProcessHandle.current().pid());
    }
  }

  @Test
  void elsewhereNothingIsFound() {
    assertThat(new LocalPrograms(Path.of("/does/not/exist")).of(Set.of(1))).isEmpty();
  }

  @Test
  void aProgramIsCalledByItsScriptAndNoArgumentIsShown() {
    assertThat(LocalPrograms.nameIn("/usr/bin/python3", "-u", "-X", "dev", "/srv/jobs/worker.py", "--password", "x"))
        .isEqualTo("worker.py");
    assertThat(LocalPrograms.nameIn("python3.12", "-m", "jobs.worker")).isEqualTo("jobs.worker");
    assertThat(LocalPrograms.nameIn("python3", "-c", "secret = 1")).isEqualTo("python3");
    assertThat(LocalPrograms.nameIn("python3")).isEqualTo("python3");
    assertThat(LocalPrograms.nameIn("/opt/app/bin/node", "secret")).isEqualTo("node");
  }

  @Test
  void twoProcessesOfTheSameNameAreToldApart() {
    ClientInfo one = ClientInfo.ofProcess("MainProcess", "python", "10.0.0.7:4001", true);
    ClientInfo other = ClientInfo.ofProcess("MainProcess", "python", "10.0.0.7:4002", true);
    assertThat(one.name()).isEqualTo("MainProcess at 10.0.0.7:4001").isNotEqualTo(other.name());
    assertThat(one.lacksProgram()).isTrue();
    assertThat(one.of("worker.py 7").name()).isEqualTo("worker.py 7");
    assertThat(one.of("worker.py 7").lacksProgram()).isFalse();
    assertThat(ClientInfo.ofProcess("MainProcess|Thread-1", "python", "[::1]:1", true).of("worker.py 7").name())
        .isEqualTo("worker.py 7 Thread-1");
    assertThat(ClientInfo.ofProcess("Process-3", "python", "[::1]:1", true).of("worker.py 8").name())
        .isEqualTo("worker.py 8 Process-3");
    assertThat(ClientInfo.ofProcess("billing-2", "python", "[::1]:1", true).name()).as("chosen by the program")
        .isEqualTo("billing-2");
  }
}

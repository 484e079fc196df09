package io.clusterapi.simulator.workload.kubelet;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerProcessTest {
  private static final Map<String, String> PATH = Map.of("PATH", "/usr/bin:/bin");

  @TempDir Path folder;

  /** Stands for a simulator that is killed: starts a container and says which processes it has. */
  public static final class Simulator {
    private Simulator() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
      Path folder = Path.of(arguments[0]);
      ContainerProcess container =
          ContainerProcess.start(
              List.of("/bin/sh", "-c", "sleep 1000 & echo $!; wait"),
              PATH,
              folder,
              folder.resolve("log"));
      System.out.println(container.pid());
      Thread.sleep(600_000);
    }
  }

  private ContainerProcess start(Map<String, String> environment, String... command)
      throws IOException {
    return ContainerProcess.start(List.of(command), environment, folder, folder.resolve("log"));
  }

  private static boolean runs(long pid) {
    return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
  }

  @Test
  void variablesThatAShellCannotNameArrive() throws Exception {
    start(Map.of("PATH", "/usr/bin:/bin", "capi.http.host", "a b"), "env")
        .onExit()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(Files.readString(folder.resolve("log"))).contains("capi.http.host=a b\n");
  }

  /** Not INT: a build that runs in the background of a shell ignores it, and so do its children. */
  @Test
  void aSignalReachesTheProgramAndItsExitCodeComesBack() throws Exception {
    ContainerProcess container =
        start(
            PATH, "/bin/sh", "-c", "trap 'exit 7' USR1; echo ready; while :; do sleep 0.05; done");
    await().until(() -> Files.readString(folder.resolve("log")).contains("ready"));
    container.signal("USR1");
    assertThat(container.onExit().get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(7);
  }

  @Test
  void whatAProgramLeavesBehindEndsWithIt() throws Exception {
    start(PATH, "/bin/sh", "-c", "sleep 1000 & echo $!")
        .onExit()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    long left = Long.parseLong(Files.readString(folder.resolve("log")).strip());
    await().until(() -> !runs(left));
  }

  @Test
  void allOfItEndsWhenTheSimulatorIsKilled() throws Exception {
    Process simulator =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Simulator.class.getName(),
                folder.toString())
            .start();
    try (BufferedReader says = simulator.inputReader()) {
      long program = Long.parseLong(says.readLine());
      Path log = folder.resolve("log");
      await().until(() -> Files.readString(log).endsWith("\n"));
      long child = Long.parseLong(Files.readString(log).strip());
      assertThat(runs(program) && runs(child)).isTrue();
      simulator.destroyForcibly().waitFor();
      await().until(() -> !runs(program) && !runs(child));
    } finally {
      simulator.destroyForcibly();
    }
  }
}

package io.clusterapi.local.install;

import com.sun.management.OperatingSystemMXBean;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.model.check.Finding.Result;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The server on which this program runs. */
final class LinuxHost implements Host {
  private static final String SYSTEM_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  @Override
  public Result run(List<String> command) {
    // After su, the PATH lacks the administrator's programs.
    List<String> words = new ArrayList<>(List.of("/usr/bin/env", "PATH=" + SYSTEM_PATH));
    words.addAll(command);
    try {
      Process process =
          new ProcessBuilder(words).directory(new File("/")).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.waitFor(), output);
    } catch (IOException e) {
      return new Result(127, PlainWords.of(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure(command.getFirst() + " was interrupted.", "");
    }
  }

  @Override
  public String user() {
    return System.getProperty("user.name");
  }

  @Override
  public Map<String, String> environment() {
    return System.getenv();
  }

  @Override
  public long memoryMegabytes() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getTotalMemorySize()
        >> 20;
  }
}

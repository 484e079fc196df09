package io.clusterapi.local.install;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.assertj.core.util.Files;

/** A server that runs no program. It passes each command to the test, and carries out deletions. */
public record ScriptedHost(Consumer<List<String>> commands) implements Host {
  @Override
  public Result run(List<String> command) {
    commands.accept(command);
    if (command.getFirst().equals("rm")) {
      Files.delete(new File(command.getLast()));
    }
    return new Result(0, "");
  }

  @Override
  public String user() {
    return "root";
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public long memoryMegabytes() {
    return 8192;
  }
}

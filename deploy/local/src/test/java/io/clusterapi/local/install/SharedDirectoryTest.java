package io.clusterapi.local.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup directory that several servers mount. It belongs to the user ID 997. */
class SharedDirectoryTest {
  private final Map<String, String> users = new HashMap<>();
  private final List<String> commands = new ArrayList<>();
  private String owner = "997:997";
  private InstallLayout layout;
  private Installation installation;

  /** Knows its users, and lets capi write only where it is the owner. */
  private final class Accounts implements Host {
    @Override
    public Result run(List<String> command) {
      String line = String.join(" ", command);
      String last = command.getLast();
      commands.add(line);
      if (line.startsWith("getent passwd")) {
        return users.entrySet().stream()
            .filter(user -> user.getKey().equals(last) || user.getValue().equals(last))
            .map(user ->
                new Result(
                    0, "%s:x:%s:1::/:/bin/false\n".formatted(user.getKey(), user.getValue())))
            .findFirst()
            .orElse(new Result(2, ""));
      }
      if (line.startsWith("stat")) {
        return new Result(0, (last.equals(layout.backups().toString()) ? owner : "0:0") + "\n");
      }
      boolean denied = line.contains("test -w") && !owner.startsWith(users.get("capi") + ":");
      return new Result(denied ? 1 : 0, "");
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

  @BeforeEach
  void mount(@TempDir Path root) throws IOException {
    layout = new InstallLayout(root.toRealPath());
    installation = new Installation(layout, new Accounts());
    Files.createDirectories(layout.backups());
    users.put("capi", "998");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDirectoryOfAnotherServersUserIsNeverTaken(boolean empty) throws IOException {
    if (!empty) {
      Files.createDirectory(layout.backups().resolve("plane-1"));
    }

    assertThatThrownBy(this::plan)
        .hasMessageContainingAll("user ID 997", "capi has the ID 998", "usermod --uid 997 capi")
        .hasMessageNotContaining("chown");
  }

  @Test
  void aRestoreDoesNotTakeItEither() throws IOException {
    Files.createDirectories(layout.staging());

    assertThatThrownBy(() -> plan(Map.of())).hasMessageContaining("usermod --uid 997 capi");
  }

  @Test
  void anIdThatAnotherUserHasIsNamed() {
    users.put("postgres", "997");

    assertThatThrownBy(this::plan)
        .hasMessageContaining("the directory owner's ID belongs to the user postgres")
        .hasMessageNotContaining("usermod --uid 997");
  }

  @Test
  void aJoinCreatesTheUserWithTheIdOfTheOtherServers() {
    users.clear();
    StateFolder.writePrivately(layout.configuration().resolve("joining/user-id"), "997");

    ServiceUser.ensure(installation);

    assertThat(commands).anyMatch(line -> line.startsWith("useradd") && line.contains("--uid=997"));
  }

  @Test
  void anEmptyDirectoryOfRootAndOneOfTheSameUserAreAccepted() {
    owner = "0:0";
    assertThat(plan().setting("capi.backup.directory")).isPresent();
    owner = "998:5";
    assertThat(plan().setting("capi.backup.directory")).isPresent();
  }

  private InstallPlan plan() {
    return plan(Map.of(ServiceNetwork.ADDRESS, "127.0.0.2"));
  }

  private InstallPlan plan(Map<String, String> settings) {
    return new InstallPlanner(installation, List.of(new SettingChecks()), _ -> {})
        .plan(new Release(layout.systemPackage(), "1.0.0-abc"), settings, Optional.empty());
  }
}

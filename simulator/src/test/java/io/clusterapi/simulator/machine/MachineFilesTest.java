package io.clusterapi.simulator.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineFilesTest {
  @TempDir Path folder;

  @Test
  void aLargeFileOutlivesAMoveAndARestartAndLeavesNothingWhenDeleted() {
    Path journal = folder.resolve("files.jsonl");
    MachineFile large = MachineFile.of(new byte[1 << 20]);
    MachineFiles files = MachineFiles.journaled(journal);
    files.write("/work/member/db", large);
    files.write("/work/members", "beside the folder");

    assertThat(files.move("/work/member", "/data/")).isTrue();

    MachineFiles restarted = MachineFiles.journaled(journal);
    assertThat(restarted.list("/")).containsExactly("/data/member/db", "/work/members");
    assertThat(restarted.read("/data/member/db")).hasValue(large);
    restarted.delete("/data/member/db");
    assertThat(folder.toFile().list()).containsExactly("files.jsonl");
    assertThat(journal.toFile().length()).isLessThan(1000);
  }
}

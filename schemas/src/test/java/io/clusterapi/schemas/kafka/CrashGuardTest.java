package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each guard stands for one process, and the test writes the JVM's log. */
class CrashGuardTest {
  @TempDir private Path directory;

  @Test
  void onlyTwoReportedCrashesDuringItsReadingConvictARecord() throws IOException {
    Random random = new Random(91);
    int[] crashes = new int[12];
    for (int process = 0; process < 100; process++) {
      CrashGuard guard = start();
      for (int offset = 0; offset < crashes.length; offset++) {
        assertThat(isFatal(guard, record(offset, 0))).isEqualTo(crashes[offset] == 2);
      }
      int offset = random.nextInt(crashes.length);
      boolean reading = crashes[offset] < 2 && random.nextBoolean();
      if (reading) {
        guard.begin(record(offset, 0));
      }
      if (random.nextBoolean()) {
        runOutOfMemory();
        crashes[offset] += reading ? 1 : 0;
      }
    }
    assertThat(crashes).contains(1, 2);
  }

  @Test
  void anotherRecordAtTheSameOffsetIsRead() throws IOException {
    for (int i = 0; i < 2; i++) {
      start().begin(record(7, 1));
      runOutOfMemory();
    }
    CrashGuard guard = start();
    assertThat(isFatal(guard, record(7, 1))).isTrue();
    assertThat(isFatal(guard, record(7, 2))).isFalse();
  }

  @Test
  void theNewestCrashesCountHoweverManyThereWere() throws IOException {
    CrashGuard guard = start();
    for (int crash = 0; crash < 3_000; crash++) {
      guard.begin(record(crash / 2, 0));
      guard.blameReadings();
      assertThat(isFatal(guard, record(crash / 2, 0))).isEqualTo(crash % 2 == 1);
    }
  }

  @Test
  void aStackOverflowConvictsAtOnce() throws IOException {
    CrashGuard guard = start();
    assertThatThrownBy(() ->
            guard.read(
                record(0, 0),
                () -> {
                  throw new StackOverflowError();
                }))
        .isInstanceOf(CrashGuard.FatalRecord.class);
  }

  @Test
  void aProcessWithoutItsDirectoryStillReads() {
    CrashGuard guard = CrashGuard.open(new JvmLog(directory.resolve("missing/service.jvm")));
    assertThat(isFatal(guard, record(0, 0))).isFalse();
  }

  private CrashGuard start() throws IOException {
    return CrashGuard.open(new JvmLog(Files.writeString(directory.resolve("a.jvm"), "<tty>\n")));
  }

  private void runOutOfMemory() throws IOException {
    Files.writeString(
        directory.resolve("a.jvm.current"),
        "Terminating due to java.lang.OutOfMemoryError: Java heap space\n",
        StandardOpenOption.APPEND);
  }

  private static boolean isFatal(CrashGuard guard, ConsumerRecord<String, String> record) {
    try {
      return guard.read(record, () -> false);
    } catch (CrashGuard.FatalRecord _) {
      return true;
    }
  }

  private static ConsumerRecord<String, String> record(long offset, long time) {
    return new ConsumerRecord<>(
        "topic",
        0,
        offset,
        time,
        TimestampType.CREATE_TIME,
        0,
        0,
        "",
        "",
        new RecordHeaders(),
        Optional.empty());
  }
}

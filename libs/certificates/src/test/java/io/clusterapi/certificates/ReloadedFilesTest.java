package io.clusterapi.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.failure.HealthIndicator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedFilesTest {
  @TempDir Path folder;
  private final AtomicLong nanos = new AtomicLong();

  @Test
  void aRenewedFileIsReadAgainAndABrokenOneIsNot() throws IOException {
    Path file = Files.writeString(folder.resolve("number"), "1");
    ReloadedFiles<Integer> number = number(file);
    Files.writeString(file, "12");
    assertThat(number.get()).as("looked at just now").isEqualTo(1);

    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(number.get()).isEqualTo(12);

    Files.writeString(file, "half a fi");
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(number.get()).isEqualTo(12);
    Files.writeString(file, "123");
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(number.get()).isEqualTo(123);
  }

  @Test
  void aMissingFileIsNamedWithItsSetting() {
    assertThatThrownBy(() -> number(folder.resolve("none")))
        .hasMessageContaining("capi.some.file: cannot use [" + folder.resolve("none"));
  }

  @Test
  void aFileThatBreaksIsATroubleOfItsServiceUntilItIsMended() throws IOException {
    Path file = Files.writeString(folder.resolve("number"), "1");
    number(file);

    Files.writeString(file, "hunter2");
    assertThat(troubles(file))
        .singleElement()
        .asString()
        .contains("the file in the setting capi.some.file cannot be used (its content is invalid")
        .doesNotContain("hunter2", folder.toString());
    assertThat(troubles(folder.resolve("of-another-service"))).isEmpty();
    Files.delete(file);
    assertThat(troubles(file)).singleElement().asString().contains("(there is no such file)");
    Files.writeString(file, "12");
    assertThat(troubles(file)).isEmpty();
  }

  private List<HealthIndicator.Trouble> troubles(Path setting) {
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    return ReloadedFiles.troubles(_ -> Optional.of(setting.toString()));
  }

  private ReloadedFiles<Integer> number(Path file) {
    return new ReloadedFiles<>(
        "capi.some.file", List.of(file), texts -> Integer.valueOf(texts.getFirst()), nanos::get);
  }
}

package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InternalTokenTest {
  @TempDir Path folder;

  @Test
  void theFirstLineIsSentAndEachLineIsAccepted() throws IOException {
    InternalToken token = read("the-first-token-of-two\r\n\nthe-second-token-of-two\n");

    assertThat(token.authorization()).isEqualTo("Bearer the-first-token-of-two");
    assertThat(token.matches("Bearer the-second-token-of-two")).isTrue();
    assertThat(token.matches("Bearer ")).isFalse();
  }

  @Test
  void aShortLineIsRefusedAndNotQuoted() {
    assertThatThrownBy(() -> read("the-first-token-of-two\nhunter2"))
        .hasMessageContainingAll("capi.internal.token-file", "7 characters")
        .hasMessageNotContaining("hunter2");
  }

  private InternalToken read(String text) throws IOException {
    return InternalToken.read(
        Optional.of(Files.writeString(folder.resolve("token"), text).toString()));
  }
}

package io.clusterapi.clusterctl.command.move;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.clusterctl.command.CommandTest;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ArchiveOptionsTest extends CommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void thePassphraseIsTheFirstLineAsItIs(String charset) throws IOException {
    ArchiveOptions options = withFile("\uFEFF zwölf Boxkämpfer \r\nrest".getBytes(charset));

    assertThat(options.newPassphrase(terminal(folder))).isEqualTo(" zwölf Boxkämpfer ");
    assertThat(options.existingPassphrase(terminal(folder))).isEqualTo(" zwölf Boxkämpfer ");
  }

  @Test
  void aPassphraseWithNulCharactersOpensABackupButEncryptsNoNewOne() throws IOException {
    ArchiveOptions options = withFile("correct horse\0battery\n".getBytes(UTF_8));

    assertThat(options.existingPassphrase(terminal(folder))).isEqualTo("correct horse\0battery");
    assertThatThrownBy(() -> options.newPassphrase(terminal(folder)))
        .hasMessageContainingAll("secret.txt", "NUL characters", "save the file as UTF-8");
  }

  private ArchiveOptions withFile(byte[] content) throws IOException {
    Files.write(folder.resolve("secret.txt"), content);
    return CommandLine.populateCommand(new ArchiveOptions(), "--passphrase-file", "secret.txt");
  }
}

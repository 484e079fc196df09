package io.clusterapi.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
  private static final String TEXT = "city: Köln € 😀\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkTellsTheEncoding(String charset, @TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("file"), ("\uFEFF" + TEXT).getBytes(charset));

    assertThat(TextFiles.read(file)).isEqualTo(TEXT);
    assertThat(TextFiles.decode("\uFEFF".getBytes(charset))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, "", "a", "ab"})
  void utf8NeedsNoByteOrderMark(String text) throws IOException {
    assertThat(TextFiles.decode(text.getBytes(UTF_8))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4bf66c6e", // Windows-1252
        "4bc3", // UTF-8 that ends within a character
        "fffe4b", // UTF-16 that ends within a character
        "fffe3dd84b00", // UTF-16 with half of a surrogate pair
        "feff004bd83d", // the same at the end
        "0000feff0000004b" // UTF-32BE
      })
  void malformedTextIsRejected(String bytes) {
    assertThatThrownBy(() -> TextFiles.decode(HexFormat.of().parseHex(bytes)))
        .isInstanceOf(CharConversionException.class)
        .hasMessage(
            "the text is not UTF-8, and not valid UTF-16 with a byte order mark: save the file as"
                + " UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "X-UTF-32LE-BOM"})
  void wideCharactersAreNotTakenForNarrowOnes(String charset) {
    assertThatThrownBy(() -> TextFiles.decode("A=b\n".getBytes(charset)))
        .isInstanceOf(CharConversionException.class)
        .hasMessageContainingAll("NUL characters", "save the file as UTF-8");
  }

  @Test
  void thePassphraseOfAnExistingBackupKeepsItsNulCharacters() throws IOException {
    assertThat(TextFiles.decodeKeepingNul("pass\0word".getBytes(UTF_8))).isEqualTo("pass\0word");
    assertThat(TextFiles.decodeKeepingNul("ab".getBytes("X-UTF-32LE-BOM"))).isEqualTo("\0a\0b\0");
  }
}

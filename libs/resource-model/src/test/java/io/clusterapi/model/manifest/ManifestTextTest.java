package io.clusterapi.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestTextTest {
  private static final String TEXT =
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {city: Köln €}\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileWithAByteOrderMarkIsReadAsKubectlReadsIt(String charset) {
    byte[] saved = ("\uFEFF" + TEXT).getBytes(Charset.forName(charset));

    assertThat(Manifests.read(saved, Limits.DEFAULT))
        .extracting(object -> object.tree().at("/data/city").asText())
        .containsExactly("Köln €");
  }

  @ParameterizedTest
  @CsvSource({
    "'a:_1\nb: 2', 1, 3",
    "'# c\r\na:_1\r\n\r\nb: 2', 2, 3",
    "'a: 1\nb:_2\nc: 3', 2, 3",
    "'a:_1\n# c\nb: 2', 1, 3"
  })
  void aNoBreakSpaceIsNamedWithItsOwnPlace(String text, int line, int column) {
    assertThatThrownBy(() -> Manifests.read(text.replace('_', '\u00A0'), Limits.DEFAULT))
        .hasMessageContainingAll("no-break space (U+00A0)", "line " + line, "column " + column);
  }

  @Test
  void aNoBreakSpaceWithinAValueIsNotBlamed() {
    assertThatThrownBy(() -> Manifests.read("a: 5\u00A0km\nb: c: d", Limits.DEFAULT))
        .hasMessageContainingAll("line 2", "check the indentation");
  }

  @Test
  void anotherEncodingIsReported() {
    byte[] saved = TEXT.getBytes(Charset.forName("windows-1252"));

    assertThatThrownBy(() -> Manifests.readBody(saved, Limits.DEFAULT))
        .isInstanceOf(ManifestInvalid.class)
        .hasMessageContainingAll("not UTF-8", "save the file as UTF-8");
  }

  @Test
  void utf16WithoutByteOrderMarkIsReported() {
    assertThatThrownBy(() ->
            Manifests.read(
                TEXT.replace("ö", "o").replace("€", "").getBytes(StandardCharsets.UTF_16LE),
                Limits.DEFAULT))
        .hasMessageContaining("without a byte order mark");
  }

  @Test
  void invisibleCharactersOfWebPagesAreReported() {
    assertThatThrownBy(
            () -> Manifests.read(TEXT.replace("kind: C", "kind:\u00A0C"), Limits.DEFAULT))
        .hasMessageContaining("no-break space");
    assertThatThrownBy(() -> Manifests.read("```yaml\n" + TEXT + "```\n", Limits.DEFAULT))
        .hasMessageContaining("remove the lines with ```");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void everyLineEndSeparatesDocumentsAndValues(String lineEnd) {
    String two = TEXT + "---\n# a comment\n" + TEXT.replace("name: a", "name: b");

    assertThat(Manifests.read(two.replace("\n", lineEnd), Limits.DEFAULT))
        .extracting(ManifestObject::name)
        .containsExactly("a", "b");
  }
}

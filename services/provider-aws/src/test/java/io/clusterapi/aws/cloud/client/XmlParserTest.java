package io.clusterapi.aws.cloud.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.stream.XMLInputFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.protocols.query.unmarshall.XmlDomParser;
import software.amazon.awssdk.protocols.query.unmarshall.XmlElement;

/** The SDK reads AWS's answers with the parser that it finds on the class path. */
class XmlParserTest {
  @Test
  void theSdkFindsWoodstox() {
    assertThat(XMLInputFactory.newInstance().getClass().getName()).startsWith("com.ctc.wstx.");
  }

  @Test
  void aLongTextWithEntitiesStaysWhole() {
    XmlElement root =
        parse(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<a xmlns=\"urn:a\">\n <value>%s</value>\n</a>"
                .formatted("Zürich &amp; &#x1F600; &lt;".repeat(10_000)));

    assertThat(root.getElementByName("value").textContent())
        .isEqualTo("Zürich & 😀 <".repeat(10_000));
  }

  @Test
  void anAnswerReadsNoFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "private");
    String answer = "<!DOCTYPE a [<!ENTITY e SYSTEM \"%s\">]><a>&e;</a>".formatted(file.toUri());

    assertThatThrownBy(() -> parse(answer)).isInstanceOf(SdkClientException.class);
  }

  @Test
  void aBrokenTextFailsAsTheSdksOwnException() {
    assertThatThrownBy(() -> parse("<a><value>x &broken</value></a>"))
        .isInstanceOf(SdkClientException.class);
  }

  private static XmlElement parse(String xml) {
    return XmlDomParser.parse(new ByteArrayInputStream(xml.getBytes(UTF_8)));
  }
}

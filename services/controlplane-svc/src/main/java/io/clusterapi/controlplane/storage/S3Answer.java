package io.clusterapi.controlplane.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** A server's whole answer to one request. */
record S3Answer(int status, MultiMap headers, Buffer body) {

  /** The texts of all XML elements with this name; none if the body is no XML. */
  List<String> texts(String element) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty("jdk.xml.maxElementDepth", "16");
    List<String> texts = new ArrayList<>();
    try {
      // A server sends blanks while it joins the parts of an object.
      XMLStreamReader xml =
          factory.createXMLStreamReader(new StringReader(body.toString(UTF_8).strip()));
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamReader.START_ELEMENT && xml.getLocalName().equals(element)) {
          texts.add(xml.getElementText());
        }
      }
      return List.copyOf(texts);
    } catch (XMLStreamException e) {
      return List.of();
    }
  }

  boolean succeeded() {
    return status / 100 == 2;
  }

  /**
   * @throws IOException unless it succeeded
   */
  S3Answer require(String act) throws IOException {
    if (!succeeded()) {
      throw refusal(act);
    }
    return this;
  }

  /** Quotes only S3's error code: a tenant must not read other servers' answers through us. */
  IOException refusal(String act) {
    String code =
        texts("Code").stream()
            .filter(text -> text.matches("[A-Za-z0-9]{1,48}"))
            .findFirst()
            .orElse("");
    String advice =
        switch (status) {
          case 401, 403 -> "check the access key in spec.s3.secretName and its rights";
          case 500, 502, 503, 504, 507 -> "check the server and its free space";
          default -> "check spec.s3 and the bucket";
        };
    return new IOException(
        "cannot %s: the server answered %s; %s"
            .formatted(act, (status + " " + code).strip(), advice));
  }
}

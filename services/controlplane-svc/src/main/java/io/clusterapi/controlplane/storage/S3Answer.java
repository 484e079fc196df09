package io.clusterapi.controlplane.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.operation.Receipt;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** A server's whole answer to one request. */
record S3Answer(int status, MultiMap headers, Buffer body) {

  /** AccessDenied is not among them: it refuses one action. */
  private static final Set<String> WRONG_KEY =
      Set.of("InvalidAccessKeyId", "SignatureDoesNotMatch");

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
    } catch (XMLStreamException _) {
      return List.of();
    }
  }

  boolean succeeded() {
    return status / 100 == 2;
  }

  /** Whether the server is busy or has failed in a way that may pass. */
  boolean asksForAnotherTry() {
    return switch (status) {
      case 408, 429 -> true;
      case 400 -> code().equals("RequestTimeout");
      case 501, 507 -> false;
      default -> status >= 500;
    };
  }

  /** Whether the body has an error although the status is one of success. */
  boolean holdsError() {
    return succeeded() && !code().isEmpty();
  }

  /** The pause that the server asks for; zero if it names no number of seconds. */
  Duration retryAfter() {
    String seconds = String.valueOf(headers.get("Retry-After"));
    return Duration.ofSeconds(seconds.matches("\\d{1,9}") ? Long.parseLong(seconds) : 0);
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
    String message =
        "cannot %s: the server answered %s; %s"
            .formatted(act, (status + " " + code()).strip(), advice());
    Receipt receipt = Receipt.of(status, headers::get, "x-amz-request-id", "x-amz-id-2");
    S3Refusal refusal = new S3Refusal(new FailedCall("S3: " + act, code(), message, receipt));
    return status == 401 || WRONG_KEY.contains(code())
        ? new KeyRefused((status + " " + code()).strip(), refusal)
        : refusal;
  }

  private String code() {
    return texts("Code").stream()
        .filter(text -> text.matches("[A-Za-z0-9]{1,48}"))
        .findFirst()
        .orElse("");
  }

  private String advice() {
    if (status == 301 || code().equals("AuthorizationHeaderMalformed")) {
      String region = String.valueOf(headers.get("x-amz-bucket-region"));
      return "spec.s3.region and spec.s3.endpoint must match the bucket's region"
          + (region.matches(S3Requests.AMAZON_REGION) ? ", " + region : "");
    }
    if (asksForAnotherTry() || holdsError() || status == 507) {
      return "check the S3 server, its load and its free space";
    }
    return status == 401 || status == 403
        ? "check the access key in the Secret of spec.s3.secretName, and that key's permissions"
        : "check spec.s3 and the bucket";
  }
}

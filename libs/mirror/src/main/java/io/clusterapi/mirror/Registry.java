package io.clusterapi.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.avro.Schema;

/** Registers schemas over Confluent's REST API, and remembers their IDs. For one thread. */
final class Registry {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MOST_ANSWER_BYTES = 1 << 20;
  private static final int LONGEST_MESSAGE = 500;

  /** The registry did not give an ID. */
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message);
    }
  }

  private final MirrorSettings settings;
  private final HttpClient http;

  /** By subject and schema. A codec has one object for each schema. */
  private final Map<String, Map<Schema, Integer>> ids = new HashMap<>();

  Registry(MirrorSettings settings) {
    this.settings = settings;
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    settings.caFile().map(Registry::trust).ifPresent(builder::sslContext);
    this.http = builder.build();
  }

  private static SSLContext trust(Path file) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          null,
          new TrustManager[] {
            PemFiles.trust(PemFiles.certificates(TextFiles::read, file, MirrorSettings.CA_FILE))
          },
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no TLS", e);
    }
  }

  /** The ID of a schema of a topic's values. Registering a schema again gives the same ID. */
  int register(String topic, Schema schema) throws Failure, InterruptedException {
    String subject = topic + "-value";
    Map<Schema, Integer> known = ids.computeIfAbsent(subject, _ -> new IdentityHashMap<>());
    Integer id = known.get(schema);
    if (id == null) {
      id = post(subject, schema);
      known.put(schema, id);
    }
    return id;
  }

  private int post(String subject, Schema schema) throws Failure, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(settings.registry() + "/subjects/" + subject + "/versions"))
            .header("Content-Type", MEDIA_TYPE)
            .header("Accept", MEDIA_TYPE + ", application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    JSON.createObjectNode().put("schema", schema.toString()).toString()));
    if (settings.username().isPresent()) {
      request.header("Authorization", "Basic " + readCredentials());
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CompletableFuture<HttpResponse<Void>> call =
        http.sendAsync(
            request.build(),
            HttpResponse.BodyHandlers.ofByteArrayConsumer(chunk ->
                chunk.filter(_ -> body.size() < MOST_ANSWER_BYTES).ifPresent(body::writeBytes)));
    try {
      return readId(
          subject,
          call.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).statusCode(),
          body.toByteArray());
    } catch (ExecutionException | TimeoutException e) {
      throw new Failure(
          "The registry %s does not answer: %s"
              .formatted(settings.registry(), e.getCause() == null ? e : e.getCause()));
    } finally {
      call.cancel(true);
    }
  }

  private int readId(String subject, int status, byte[] body) throws Failure {
    JsonNode answer;
    try {
      answer = JSON.readTree(body);
    } catch (IOException _) {
      answer = JSON.missingNode();
    }
    if (status == 200 && answer.path("id").isInt()) {
      return answer.path("id").asInt();
    }
    String message =
        answer
            .path("message")
            .asText(
                "the response has no schema ID; check that the address points to a Confluent-compatible"
                    + " schema registry API");
    throw new Failure(
        "The registry %s answered %d for the subject %s: %s"
            .formatted(
                settings.registry(),
                status,
                subject,
                message.substring(0, Math.min(message.length(), LONGEST_MESSAGE))));
  }

  /** Reads the password for each call, so that it can be renewed. */
  private String readCredentials() throws Failure {
    Path file = settings.passwordFile().orElseThrow();
    try {
      String pair = settings.username().orElseThrow() + ":" + TextFiles.read(file).strip();
      return Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    } catch (CharConversionException e) {
      throw new Failure(
          "%s: cannot read %s (%s)".formatted(MirrorSettings.PASSWORD_FILE, file, e.getMessage()));
    } catch (IOException _) {
      throw new Failure("%s: cannot read %s".formatted(MirrorSettings.PASSWORD_FILE, file));
    }
  }
}

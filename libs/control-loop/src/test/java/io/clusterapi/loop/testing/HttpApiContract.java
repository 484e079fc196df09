package io.clusterapi.loop.testing;

import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.loop.testing.DescribedRequests.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.enterprise.inject.spi.CDI;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.Test;

/**
 * The HTTP API that every service with a store serves. The service's {@code @QuarkusTest} extends
 * this class, so these requests cost no further start. Each answer must fit the service's OpenAPI
 * document.
 */
public abstract class HttpApiContract {
  private static final String NAMESPACE = "http-contract";
  private static final String JSON = "application/json";

  /** JSON of a valid object of a namespaced kind that causes no work, such as a template. */
  protected abstract String sample();

  @Test
  public void theLogShowsNoSecret() {
    ExtLogRecord entry = new ExtLogRecord(Level.SEVERE, "sent password=hunter2", "");
    entry.setLoggerName("contract");

    Stream.of(InitialConfigurator.DELAYED_HANDLER.getHandlers())
        .forEach(handler -> handler.isLoggable(entry));

    assertThat(entry.getMessage()).isEqualTo("sent password=[hidden]");
  }

  @Test
  public void theServiceReportsItsHealthNameAndMetricsWithoutAToken() {
    given().get("/q/health/live").then().statusCode(200);
    given().get("/q/health/ready").then().statusCode(200).body("status", equalTo("UP"));
    given().get("/q/health").then().body("checks.name", hasItem("duties"));
    given().get("/q/info").then().body("build.artifact", equalTo(service().name()));
    given()
        .accept("text/plain")
        .get("/q/metrics")
        .then()
        .body(
            containsString("capi_leading"),
            containsString("capi_reconcile_waiting"),
            containsString("capi_dlq_records_total"),
            containsString("capi_planning_faults_total"));
  }

  @Test
  public void everyKindIsListedAndDescribedInEveryVersion() {
    assertThat(kinds()).isNotEmpty();
    for (Kind kind : kinds()) {
      for (String version : kind.servedVersions()) {
        caller()
            .get(prefix(kind, version) + "/" + kind.plural())
            .then()
            .statusCode(200)
            .body("kind", equalTo(kind.listKind()))
            .body("apiVersion", equalTo(kind.apiVersion(version)))
            .body("metadata.resourceVersion", notNullValue());
      }
    }
    Kind kind = kindOf(object("any"));
    given()
        .get("/openapi/v3" + prefix(kind, kind.storageVersion()))
        .then()
        .statusCode(200)
        .body(containsString("/" + kind.plural()));
  }

  @Test
  public void everyKindRefusesCallersWithoutTheToken() {
    for (Kind kind : kinds()) {
      expectStatus(given().get(collection(kind)).then(), 401, "Unauthorized");
      expectStatus(
          given().header("Authorization", "Bearer wrong").delete(collection(kind) + "/a").then(),
          401,
          "Unauthorized");
    }
  }

  @Test
  public void missingObjectsAndKindsOfOtherServicesAreNotFound() {
    for (Kind kind : kinds()) {
      expectStatus(caller().get(collection(kind) + "/missing").then(), 404, "NotFound");
    }
    Kind foreign =
        Kinds.all().stream().filter(kind -> !kinds().contains(kind)).findFirst().orElseThrow();
    expectStatus(caller().get(collection(foreign)).then(), 404, "NotFound");
  }

  @Test
  public void badRequestsAreRefusedAndStoreNothing() {
    ObjectNode object = object("refused");
    String path = collection(kindOf(object));

    expectStatus(withBody(JSON, "{").post(path).then(), 400, "BadRequest");
    withBody("text/csv", object).post(path).then().statusCode(415);
    withBody(JSON, object("Not A Name")).post(path).then().statusCode(422);
    withBody(JSON, object.deepCopy().put("surplus", 1))
        .post(path + "?fieldValidation=Strict")
        .then()
        .statusCode(400)
        .body("message", containsString("surplus"));
    withBody(JSON, object).post(path + "?dryRun=All").then().statusCode(201);

    caller().get(path + "/refused").then().statusCode(404);
  }

  @Test
  public void anObjectIsCreatedChangedWatchedAndDeleted() {
    ObjectNode object = object("life");
    String all = collection(kindOf(object));
    String path = all + "/life";

    String first =
        withBody(JSON, object)
            .post(all)
            .then()
            .statusCode(201)
            .body("metadata.uid", notNullValue())
            .extract()
            .path("metadata.resourceVersion");
    expectStatus(withBody(JSON, object).post(all).then(), 409, "AlreadyExists");

    withBody("application/merge-patch+json", "{\"metadata\":{\"labels\":{\"step\":\"2\"}}}")
        .patch(path)
        .then()
        .statusCode(200);
    select(all, "step=2").body("items.metadata.name", hasItem("life"));
    select(all, "step=3").body("items", empty());

    object.withObject("/metadata").put("resourceVersion", first);
    expectStatus(withBody(JSON, object).put(path).then(), 409, "Conflict");

    // On a busy machine, the watch may end before its first event.
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .untilAsserted(() -> {
          String events =
              caller()
                  .get(all + "?watch=true&timeoutSeconds=1&resourceVersion=" + first)
                  .asString();
          assertThat(events).contains("\"MODIFIED\"", "\"step\":\"2\"");
        });

    caller().delete(path).then().statusCode(200);
    await().pollInSameThread().untilAsserted(() -> caller().get(path).then().statusCode(404));
  }

  @Test
  public void theDiagnosticsHaveSettingsOnlyForThePlaneAndNoPassword() {
    String path = "/internal/v1/calls/diagnostics";
    given().contentType(JSON).body("{}").post(path).then().statusCode(401);
    withBody(JSON, "{\"namespace\": \"nobody\"}")
        .post(path)
        .then()
        .statusCode(200)
        .body("featureLevel", notNullValue())
        .body("operations", empty())
        .body("failedCalls", empty())
        .body("settings", nullValue());
    withBody(JSON, "{\"plane\": true}")
        .post(path)
        .then()
        .statusCode(200)
        .body("meters.'capi.dlq.records'", notNullValue())
        .body("settings.'capi.kafka.bootstrap-servers'", containsString(":"))
        .body("settings.'capi.postgres.password'", anyOf(nullValue(), equalTo("[hidden]")));
    given().get("/q/health").then().body("checks.name", hasItem("control-loop"));
  }

  private static ValidatableResponse select(String collection, String labels) {
    return caller().queryParam("labelSelector", labels).get(collection).then().statusCode(200);
  }

  private static void expectStatus(ValidatableResponse response, int code, String reason) {
    response.statusCode(code).body("kind", equalTo("Status")).body("reason", equalTo(reason));
  }

  protected static RequestSpecification withBody(String type, Object body) {
    return caller().contentType(type).body(body.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static RequestSpecification caller() {
    String file = ConfigProvider.getConfig().getValue("capi.internal.token-file", String.class);
    try {
      return given().header("Authorization", "Bearer " + Files.readString(Path.of(file)).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ObjectNode object(String name) {
    try {
      ObjectNode object = (ObjectNode) Mapper.json().readTree(sample());
      object.putObject("metadata").put("namespace", NAMESPACE).put("name", name);
      return object;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Kind kindOf(ObjectNode object) {
    return Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
        .orElseThrow();
  }

  private static String collection(Kind kind) {
    return prefix(kind, kind.storageVersion())
        + (kind.namespaced() ? "/namespaces/" + NAMESPACE : "")
        + "/"
        + kind.plural();
  }

  private static String prefix(Kind kind, String version) {
    return (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion(version);
  }

  private static List<Kind> kinds() {
    return Kinds.ownedBy(service().owner());
  }

  private static ServiceDefinition service() {
    return CDI.current().select(ServiceDefinition.class).get();
  }
}

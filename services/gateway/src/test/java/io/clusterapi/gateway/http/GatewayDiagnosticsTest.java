package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.notNullValue;

import io.clusterapi.embedded.test.EmbeddedStack;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import java.net.URL;
import org.junit.jupiter.api.Test;

/** The diagnostics of a running gateway, with a real broker. */
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(GatewayServiceTest.Surroundings.class)
class GatewayDiagnosticsTest {
  private static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/diagnostics";

  @TestHTTPResource(value = "/", tls = true)
  URL url;

  @Test
  void onlyAReaderOfThePlaneGetsTheSettingsAndTheBrokersAnswer() {
    await()
        .pollInSameThread()
        .untilAsserted(() ->
            as("admin-token")
                .get(PATH)
                .then()
                .statusCode(200)
                .body("services.name", hasItem("cluster-svc"))
                .body("services[0].settings.'capi.http.max-body'", notNullValue())
                .body("lag.groups", notNullValue()));
    as("nobody-token").get(PATH).then().statusCode(403);
    as("admin-token").delete(PATH).then().statusCode(405);
  }

  private RequestSpecification as(String token) {
    return given()
        .relaxedHTTPSValidation()
        .baseUri("https://127.0.0.1")
        .port(url.getPort())
        .header("Authorization", "Bearer " + token);
  }
}

package io.clusterapi.loop.testing;

import io.clusterapi.embedded.test.DescribedAnswers;
import io.clusterapi.model.Mapper;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Sends requests whose answers must fit the OpenAPI document that the service itself serves. */
public final class DescribedRequests {
  private static DescribedAnswers described;

  private DescribedRequests() {}

  /** Only the calls between services, under {@code /internal}, have no description. */
  public static RequestSpecification given() {
    DescribedAnswers document = described();
    return RestAssured.given()
        .filter((request, expected, next) -> {
          Response answer = next.next(request, expected);
          String address = request.getURI().replaceFirst("^\\w+://[^/]+", "");
          if (!address.startsWith("/internal/")) {
            document.check(
                new DescribedAnswers.Exchange(
                    request.getMethod(),
                    address,
                    request.getHeaders().getValue("Accept"),
                    answer.statusCode(),
                    answer.contentType(),
                    answer.asString()));
          }
          return answer;
        });
  }

  private static synchronized DescribedAnswers described() {
    if (described == null) {
      try {
        described =
            new DescribedAnswers(
                Mapper.json()
                    .readTree(
                        RestAssured.get("/openapi").then().statusCode(200).extract().asString()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return described;
  }
}

package io.clusterapi.clusterctl.safety;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Kind;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.safety.SafetySurvey;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** The pages of lists, from the management API. Without the Clusters, the command fails. */
public record ApiPages(ApiClient api) implements SafetySurvey.Pages {

  @Override
  public JsonNode read(Kind kind, String namespace, Map<String, String> query) {
    String path =
        "/apis/%s%s/%s?%s"
            .formatted(
                kind.apiVersion(),
                namespace.isEmpty() ? "" : "/namespaces/" + encode(namespace),
                kind.plural(),
                query.entrySet().stream()
                    .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
                    .collect(Collectors.joining("&")));
    try {
      JsonNode page = api.read(path, "list " + kind.plural());
      if (!page.has("items")) {
        throw new Failure("The management API does not serve " + kind.plural() + ".", "");
      }
      return page;
    } catch (Failure failure) {
      if (kind.type() == Cluster.class) {
        throw failure;
      }
      throw new SafetySurvey.Unreadable(failure.getMessage());
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}

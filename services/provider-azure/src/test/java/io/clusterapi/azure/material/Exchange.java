package io.clusterapi.azure.material;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.model.Mapper;
import java.util.Locale;
import java.util.Map;

/**
 * A recorded request with Azure's answer.
 *
 * @param uri path and query, without the host
 * @param headers of the answer, by name in lower case
 */
public record Exchange(
    String method,
    String uri,
    String requestText,
    int status,
    Map<String, String> headers,
    String answerText) {

  public String path() {
    int query = uri.indexOf('?');
    return query < 0 ? uri : uri.substring(0, query);
  }

  /** In lower case, such as {@code managedclusters/agentpools}; empty outside AKS. */
  public String type() {
    String[] halves = path().toLowerCase(Locale.ROOT).split("/microsoft\\.containerservice/", 2);
    return halves.length < 2 ? "" : halves[1].replaceAll("([^/]+)/[^/]+", "$1");
  }

  public JsonNode request() {
    return parse(requestText);
  }

  public JsonNode answer() {
    return parse(answerText);
  }

  /** A missing node for an empty body or an error page. */
  static JsonNode parse(String text) {
    try {
      return Mapper.json().readTree(text);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }

  @Override
  public String toString() {
    return method + " " + path() + ": " + status;
  }
}

package io.clusterapi.model.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.check.Finding.Result;

/**
 * A field of an object.
 *
 * @param path such as {@code spec.region}; empty for the whole object
 */
public record FieldRef(String kind, String name, String path) {
  public static FieldRef of(JsonNode object, String path) {
    return new FieldRef(object.path("kind").asText(), object.at("/metadata/name").asText(), path);
  }

  public Finding passed(String subject, String found) {
    return new Finding(Result.PASSED, subject, kind, name, path, found, "");
  }

  public Finding failed(String subject, String found, String remedy) {
    return new Finding(Result.FAILED, subject, kind, name, path, found, remedy);
  }

  public Finding unknown(String subject, String found, String remedy) {
    return new Finding(Result.UNKNOWN, subject, kind, name, path, found, remedy);
  }

  /** An unknown result that a later check may settle. */
  public Finding inconclusive(String subject, String found) {
    return new Finding(Result.UNKNOWN, subject, kind, name, path, found, Finding.AGAIN, true);
  }
}

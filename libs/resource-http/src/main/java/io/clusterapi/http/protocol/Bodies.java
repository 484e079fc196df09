package io.clusterapi.http.protocol;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.CountingParser;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.ManifestTooLarge;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Reads request bodies. Messages say where the fault is and never quote the body: it may be a
 * Secret.
 */
public final class Bodies {
  public static final String OBJECT_TYPES = "application/json, application/yaml";

  /** Patches and managed fields are nested deeper than the fields that they describe. */
  public static final int MAX_DEPTH = 128;

  private Bodies() {}

  /** The media type of a Content-Type header, without parameters, in lower case. */
  public static String mediaType(String contentType) {
    if (contentType == null) {
      return "";
    }
    int semicolon = contentType.indexOf(';');
    return (semicolon < 0 ? contentType : contentType.substring(0, semicolon))
        .strip()
        .toLowerCase(Locale.ROOT);
  }

  /**
   * One object, as JSON or YAML. Typed clients leave out apiVersion and kind: see {@link
   * #matchType}.
   *
   * @throws ApiFailure 400, 413 or 415
   */
  public static ObjectNode object(byte[] body, String contentType) {
    String type = mediaType(contentType);
    switch (type) {
      case KubernetesProtobuf.TYPE:
        return KubernetesProtobuf.decode(body);
      case "", "application/json", "*/*", "application/yaml", "application/x-yaml", "text/yaml":
        return single(body, Manifests::readBody);
      default:
        throw ApiFailure.unsupportedMediaType(type, OBJECT_TYPES);
    }
  }

  /** Options of a request, such as DeleteOptions. */
  public static JsonNode options(byte[] body, String contentType) {
    String type = mediaType(contentType);
    return type.isEmpty() || type.equals("application/json")
        ? json(body)
        : object(body, contentType);
  }

  /** One object; duplicate keys, bombs and several documents are refused. */
  public static ObjectNode single(byte[] body) {
    return single(body, Manifests::read);
  }

  private static ObjectNode single(
      byte[] body, BiFunction<byte[], Limits, List<ManifestObject>> reader) {
    if (body.length == 0) {
      throw ApiFailure.badRequest("the request has no body, expected one object");
    }
    List<ManifestObject> objects;
    try {
      objects = reader.apply(body, Limits.OBJECT);
    } catch (ManifestTooLarge e) {
      throw ApiFailure.growsTooLarge(e.getMessage());
    } catch (ManifestInvalid e) {
      throw ApiFailure.badRequest("the body is not an object: " + e.getMessage());
    }
    if (objects.size() != 1) {
      throw ApiFailure.badRequest(
          "expected one object in the body, found "
              + objects.size()
              + "; send each object in a separate request");
    }
    return objects.getFirst().tree();
  }

  /** Any JSON value: patches are arrays or objects without a kind. */
  public static JsonNode json(byte[] body) {
    return json(body, Limits.OBJECT.maxNodes());
  }

  /** A parser that fails with {@link StreamConstraintsException} beyond a number of values. */
  public static JsonParser parser(byte[] body, int maxValues) throws IOException {
    Limits limits = new Limits(Integer.MAX_VALUE, MAX_DEPTH, maxValues, 0);
    return new CountingParser(Mapper.json().createParser(body), limits);
  }

  /** The arguments of a call that carries several objects. */
  public static JsonNode jsonOfObjects(byte[] body) {
    return json(body, Limits.DEFAULT.maxNodes());
  }

  private static JsonNode json(byte[] body, int maxValues) {
    try (JsonParser parser = parser(body, maxValues)) {
      JsonNode node = Mapper.json().readTree(parser);
      if (node == null || node.isMissingNode()) {
        throw ApiFailure.badRequest("the request has no body");
      }
      return node;
    } catch (StreamConstraintsException e) {
      throw ApiFailure.growsTooLarge("the body exceeds a limit: " + e.getOriginalMessage());
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw ApiFailure.badRequest(
          at == null
              ? "the body is not JSON"
              : "the body is not JSON: error at line %d, column %d"
                  .formatted(at.getLineNr(), at.getColumnNr()));
    } catch (IOException _) {
      throw ApiFailure.badRequest("the body could not be read");
    }
  }

  /**
   * Fills in a missing apiVersion or kind, and returns the same object.
   *
   * @throws ApiFailure 400 if the object names another version or kind
   */
  public static ObjectNode matchType(ObjectNode object, String wanted, String kind) {
    String apiVersion = object.path("apiVersion").asText("");
    if (apiVersion.isEmpty()) {
      object.put("apiVersion", wanted);
    } else if (!apiVersion.equals(wanted)) {
      throw ApiFailure.badRequest(
          "apiVersion: the API version in the data (%s) does not match the expected API version (%s)"
              .formatted(apiVersion, wanted));
    }
    String found = object.path("kind").asText("");
    if (found.isEmpty()) {
      object.put("kind", kind);
    } else if (!found.equals(kind)) {
      throw ApiFailure.badRequest(
          "kind: the kind in the data (%s) does not match the expected kind (%s)"
              .formatted(found, kind));
    }
    return object;
  }
}

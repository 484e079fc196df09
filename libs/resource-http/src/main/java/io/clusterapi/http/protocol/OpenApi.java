package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The OpenAPI documents of a server. They describe each verb of its discovery, and the routes of
 * {@code openapi/routes.yaml}. Documents share nodes, and must not be changed.
 *
 * @param kinds the kinds of the discovery that have their own schemas
 * @param serves whether the server has a path of that file
 */
public record OpenApi(Collection<Kind> kinds, Discovery discovery, Predicate<String> serves) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /**
   * The v3 document of one group and version, for kubectl.
   *
   * @param groupVersion {@code api/v1} or {@code apis/GROUP/VERSION}
   * @throws ApiFailure 404 if it is not served
   */
  public ObjectNode of(String groupVersion) {
    if (!discovery.groupVersions().contains(groupVersion)) {
      throw ApiFailure.noSuchResource();
    }
    return build(List.of(groupVersion), false);
  }

  /** One v3 document of all routes, for generators and Swagger UI. */
  public ObjectNode whole() {
    return build(discovery.groupVersions(), true);
  }

  /** The v2 document. It has only the groups' paths, because a host merges it with its own. */
  public ObjectNode version2() {
    return OpenApiV2.of(build(discovery.groupVersions(), false));
  }

  /** The index at {@code /openapi/v3}. */
  public ObjectNode index(String hash) {
    ObjectNode index = JSON.objectNode();
    ObjectNode paths = index.putObject("paths");
    for (String groupVersion : discovery.groupVersions()) {
      paths
          .putObject(groupVersion)
          .put("serverRelativeURL", "/openapi/v3/" + groupVersion + "?hash=" + hash);
    }
    return index;
  }

  /** Changes with the documents' sources: kubectl keeps documents on disk under it. */
  public String hash() {
    CRC32 crc = new CRC32();
    Stream.of(
            "/openapi/routes.yaml",
            "/openapi/schemas.yaml",
            "OpenApiPaths.class",
            "OpenApiSchemas.class")
        .forEach(file -> crc.update(read(file)));
    for (Kind kind : kinds) {
      crc.update(kind.toString().getBytes(StandardCharsets.UTF_8));
      crc.update(read("/crds/" + kind.resourceName() + ".yaml"));
      crc.update(read("/schemas/" + kind.plural() + ".yaml"));
    }
    return Long.toHexString(crc.getValue());
  }

  private ObjectNode build(Collection<String> groupVersions, boolean whole) {
    ObjectNode document = JSON.objectNode().put("openapi", "3.0.0");
    document.putObject("info").put("title", "Cluster API on Kafka").put("version", "v1");
    document.putArray("security").addObject().putArray("bearer");
    ObjectNode components = document.putObject("components");
    components
        .putObject("securitySchemes")
        .putObject("bearer")
        .put("type", "http")
        .put("scheme", "bearer");
    OpenApiPaths paths =
        new OpenApiPaths(
            document.putObject("paths"),
            new OpenApiSchemas(kinds, components.putObject("schemas")),
            !whole);
    for (String groupVersion : groupVersions) {
      discovery.listed(groupVersion).forEach(resource -> paths.addResource(groupVersion, resource));
    }
    paths.addWritten(
        serves.and(path ->
            whole || groupVersions.stream().anyMatch(one -> path.startsWith("/" + one + "/"))));
    return document;
  }

  static JsonNode readFile(String name) {
    try {
      return new YAMLMapper().readTree(read("/openapi/" + name));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot parse " + name, e);
    }
  }

  /** A missing resource is empty. */
  private static byte[] read(String resource) {
    try (InputStream in = OpenApi.class.getResourceAsStream(resource)) {
      return in == null ? new byte[0] : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + resource, e);
    }
  }
}

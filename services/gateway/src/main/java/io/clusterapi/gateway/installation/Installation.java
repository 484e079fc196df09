package io.clusterapi.gateway.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The objects that say what is installed: the definition of each kind that is served, with
 * upstream's contract labels, and the providers that run.
 */
final class Installation {
  private static final String CLUSTERCTL = "clusterctl.cluster.x-k8s.io";
  private static final String INVENTORY = "clusterctl.cluster.x-k8s.io/core";
  private static final String PROVIDER = "cluster.x-k8s.io/provider";

  private final List<Kind> kinds;
  private final String version;
  private final String created;

  /** Text takes a tenth of the memory of trees, and hardly anybody asks. */
  private volatile List<byte[]> definitions;

  /**
   * @param kinds that are served
   * @param version of the project
   */
  Installation(Collection<Kind> kinds, String version, Instant started) {
    this.kinds =
        Stream.concat(
                kinds.stream().filter(kind -> !kind.group().equals(Groups.CORE)),
                Stream.of(InstallationKinds.PROVIDER, InstallationKinds.MACHINE_POOL))
            .toList();
    this.version = version;
    this.created = started.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /**
   * The same for the same installation: who comes with another one has missed something and has to
   * list again.
   */
  String resourceVersion() {
    CRC32 crc = new CRC32();
    crc.update(version.getBytes(StandardCharsets.UTF_8));
    kinds.forEach(kind -> crc.update(kind.resourceName().getBytes(StandardCharsets.UTF_8)));
    return Long.toString(1 + crc.getValue());
  }

  /** All objects of one of {@link InstallationKinds}; may read files. */
  List<ObjectNode> objects(Kind kind) {
    if (kind.equals(InstallationKinds.DEFINITION)) {
      return definitions().stream().map(Installation::read).toList();
    }
    return kind.equals(InstallationKinds.PROVIDER)
        ? Providers.of(kinds).stream().map(this::provider).toList()
        : List.of();
  }

  private List<byte[]> definitions() {
    if (definitions == null) {
      ObjectMapper yaml = new ObjectMapper(new YAMLFactory());
      definitions = kinds.stream().map(kind -> Mapper.toBytes(definition(kind, yaml))).toList();
    }
    return definitions;
  }

  private static ObjectNode read(byte[] json) {
    try {
      return (ObjectNode) Mapper.json().readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException("what was written cannot be read", e);
    }
  }

  private ObjectNode definition(Kind kind, ObjectMapper yaml) {
    ObjectNode definition = kind.owner() == Owner.GATEWAY ? open(kind) : generated(kind, yaml);
    ObjectNode metadata = (ObjectNode) definition.get("metadata");
    if (kind.equals(InstallationKinds.PROVIDER)) {
      metadata.putObject("labels").put(INVENTORY, "inventory");
    } else {
      metadata.withObject("/labels").put(CLUSTERCTL, "").put(PROVIDER, Providers.of(kind).label());
    }
    complete(metadata);
    ((ObjectNode) definition.get("spec")).putObject("conversion").put("strategy", "None");
    ObjectNode status = definition.putObject("status");
    status.set("acceptedNames", definition.at("/spec/names"));
    status.putArray("storedVersions").add(kind.storageVersion());
    ArrayNode conditions = status.putArray("conditions");
    condition(conditions, "NamesAccepted", "NoConflicts", "no conflicts found");
    condition(conditions, "Established", "InitialNamesAccepted", "the kind is served");
    return definition;
  }

  /** As it is generated from the types and kept in {@code deploy/kubernetes/crds}. */
  private static ObjectNode generated(Kind kind, ObjectMapper yaml) {
    String file = "/crds/" + kind.resourceName() + ".yaml";
    try (InputStream in = Kind.class.getResourceAsStream(file)) {
      return (ObjectNode) yaml.readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the definition of " + kind, e);
    }
  }

  /** Of a kind of the gateway's own, whose objects have whatever fields they have. */
  private static ObjectNode open(Kind kind) {
    ObjectNode definition = Mapper.json().createObjectNode();
    definition.put("apiVersion", "apiextensions.k8s.io/v1").put("kind", "CustomResourceDefinition");
    definition.putObject("metadata").put("name", kind.resourceName());
    ObjectNode spec = definition.putObject("spec");
    spec.put("group", kind.group()).put("scope", "Namespaced");
    ObjectNode names = spec.putObject("names");
    names.put("kind", kind.kind()).put("listKind", kind.listKind());
    names.put("plural", kind.plural()).put("singular", kind.singular());
    ArrayNode versions = spec.putArray("versions");
    for (String version : kind.servedVersions()) {
      versions
          .addObject()
          .put("name", version)
          .put("served", true)
          .put("storage", version.equals(kind.storageVersion()))
          .putObject("schema")
          .putObject("openAPIV3Schema")
          .put("type", "object")
          .put("x-kubernetes-preserve-unknown-fields", true);
    }
    return definition;
  }

  private void condition(ArrayNode conditions, String type, String reason, String message) {
    conditions
        .addObject()
        .put("type", type)
        .put("status", "True")
        .put("reason", reason)
        .put("message", message)
        .put("lastTransitionTime", created);
  }

  private ObjectNode provider(Providers provider) {
    ObjectNode object = Mapper.json().createObjectNode();
    object.put("apiVersion", "clusterctl.cluster.x-k8s.io/v1alpha3").put("kind", "Provider");
    ObjectNode metadata = object.putObject("metadata");
    metadata.put("name", provider.label()).put("namespace", provider.namespace());
    metadata
        .putObject("labels")
        .put(CLUSTERCTL, "")
        .put(INVENTORY, "inventory")
        .put(PROVIDER, provider.label());
    complete(metadata);
    return object
        .put("providerName", provider.provider())
        .put("type", provider.type())
        .put("version", "v" + version);
  }

  private void complete(ObjectNode metadata) {
    JsonNode name = metadata.path("name");
    metadata
        .put(
            "uid",
            UUID.nameUUIDFromBytes(name.asText().getBytes(StandardCharsets.UTF_8)).toString())
        .put("resourceVersion", resourceVersion())
        .put("generation", 1)
        .put("creationTimestamp", created);
  }
}

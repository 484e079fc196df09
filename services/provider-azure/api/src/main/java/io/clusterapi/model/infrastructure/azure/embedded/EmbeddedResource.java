package io.clusterapi.model.infrastructure.azure.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.ResourceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A read-only view of one entry of {@code spec.resources}. */
public final class EmbeddedResource {
  public static final String ANNOTATIONS = "serviceoperator.azure.com/";
  public static final String CREDENTIAL_FROM = ANNOTATIONS + "credential-from";
  public static final String POLICY = ANNOTATIONS + "reconcile-policy";
  public static final String POLICY_IF_EXISTS = POLICY + "-if-exists";
  public static final String DEFAULT_CREDENTIAL = "aso-credential";

  /** How far the provider may act on the resource in Azure. */
  public enum Policy {
    MANAGE,
    /** The provider only reads the resource. */
    SKIP,
    /** The provider makes and changes the resource, and never deletes it. */
    DETACH_ON_DELETE;

    /** The value of the annotation. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * A key of a Secret in the object's namespace.
   *
   * @param field the path in the user's object
   */
  public record SecretKey(String field, String name, String key) {}

  private final EmbeddedKind kind;
  private final JsonNode entry;
  private final UnaryOperator<String> fields;

  private EmbeddedResource(EmbeddedKind kind, JsonNode entry, UnaryOperator<String> fields) {
    this.kind = kind;
    this.entry = entry.deepCopy();
    this.fields = fields;
    FieldTable.entry(kind).removeUnset(this.entry);
  }

  /**
   * @param entry of one of the six kinds
   * @param fields gives the user's field for a path inside the entry; the empty path is the entry
   */
  public static EmbeddedResource of(JsonNode entry, UnaryOperator<String> fields) {
    return new EmbeddedResource(
        EmbeddedKind.find(entry.path("kind").asText()).orElseThrow(), entry, fields);
  }

  /**
   * @param resources {@code spec.resources} of an admitted object; may be null
   */
  public static List<EmbeddedResource> listOf(List<JsonNode> resources) {
    return resources == null ? List.of() : listOf(resources, "spec.resources");
  }

  /** The entries of known kinds in the list at a path. Admission refuses the others. */
  public static List<EmbeddedResource> listOf(Iterable<JsonNode> resources, String path) {
    List<EmbeddedResource> found = new ArrayList<>();
    int index = 0;
    for (JsonNode entry : resources) {
      String place = path + "[" + index++ + "]";
      if (EmbeddedKind.find(entry.path("kind").asText()).isPresent()) {
        found.add(of(entry, inside -> inside.isEmpty() ? place : place + "." + inside));
      }
    }
    return List.copyOf(found);
  }

  /** The Secret with the credentials of any entry, also of an incomplete one. */
  public static String credentialSecretOf(JsonNode entry) {
    String named = entry.at("/metadata/annotations").path(CREDENTIAL_FROM).asText("");
    return named.isEmpty() ? DEFAULT_CREDENTIAL : named;
  }

  public EmbeddedKind kind() {
    return kind;
  }

  /** The name by which other entries refer to this one. */
  public String name() {
    return entry.at("/metadata/name").asText();
  }

  public String azureName() {
    return spec().path("azureName").asText(name());
  }

  /** The entry without the values that mean "not set". Must not be changed. */
  public JsonNode entry() {
    return entry;
  }

  /** The spec in the operator's shape. Must not be changed. */
  public JsonNode spec() {
    return entry.path("spec");
  }

  /** The path of the entry in the user's object. */
  public String field() {
    return field("");
  }

  /** The user's field for a path inside the entry, such as {@code spec.count}. */
  public String field(String inside) {
    return fields.apply(inside);
  }

  /** The user's field that gives the name in Azure. */
  public String azureNameField() {
    return field(spec().has("azureName") ? "spec.azureName" : "metadata.name");
  }

  /** The parent; empty for a resource group. */
  public Optional<ResourceReference> owner() {
    return kind.parent()
        .map(parent -> reference("spec.owner", Optional.of(parent), spec().path("owner")));
  }

  /** All references but the owner. */
  public List<ResourceReference> references() {
    return values()
        .filter(value -> value.field().type().equals("ref"))
        .map(this::reference)
        .toList();
  }

  /**
   * A new body for a PUT, with only the declared fields.
   *
   * @param ids gives the ID of each reference that has a name
   */
  public ObjectNode document(Function<ResourceReference, String> ids) {
    Function<ResourceReference, String> any =
        named -> named.byId() ? named.armId() : ids.apply(named);
    return new ArmTranslation(any.compose(this::reference)).document(kind, spec());
  }

  /** The Secret with the credentials, in the namespace of the embedding object. */
  public String credentialSecret() {
    return credentialSecretOf(entry);
  }

  public Policy policy() {
    return findPolicy(POLICY).orElse(Policy.MANAGE);
  }

  /** The policy for a resource that somebody else has made. */
  public Optional<Policy> policyIfExists() {
    return findPolicy(POLICY_IF_EXISTS);
  }

  /** The place for a copy of the administrator's kubeconfig. */
  public Optional<SecretKey> adminCredentials() {
    return findExport("adminCredentials");
  }

  /** The place for the kubeconfig with which users log in. */
  public Optional<SecretKey> userCredentials() {
    return findExport("userCredentials");
  }

  public ResourceStatus status(boolean ready) {
    ResourceStatus status = new ResourceStatus();
    status.ready = ready;
    status.resource = new ResourceStatus.Resource();
    status.resource.group = kind.group();
    status.resource.version = entry.path("apiVersion").asText().replaceFirst(".*/", "");
    status.resource.kind = kind.kind();
    status.resource.name = name();
    return status;
  }

  @Override
  public String toString() {
    return kind.kind() + " " + name();
  }

  Stream<Field.Value> values() {
    return FieldTable.entry(kind).children().values().stream()
        .filter(part -> entry.has(part.name()))
        .flatMap(part -> part.values(part.name(), entry.get(part.name())));
  }

  ResourceReference reference(Field.Value value) {
    boolean owner = value.field().type().equals("owner");
    return reference(value.path(), owner ? kind.parent() : value.field().target(), value.node());
  }

  private ResourceReference reference(String path, Optional<EmbeddedKind> target, JsonNode node) {
    return new ResourceReference(
        field(path), target, node.path("name").asText(), node.path("armId").asText());
  }

  private Optional<Policy> findPolicy(String annotation) {
    String text = entry.at("/metadata/annotations").path(annotation).asText();
    return Stream.of(Policy.values()).filter(policy -> policy.text().equals(text)).findFirst();
  }

  private Optional<SecretKey> findExport(String name) {
    return Optional.ofNullable(spec().at("/operatorSpec/secrets").get(name))
        .map(place ->
            new SecretKey(
                field("spec.operatorSpec.secrets." + name),
                place.path("name").asText(),
                place.path("key").asText()));
  }
}

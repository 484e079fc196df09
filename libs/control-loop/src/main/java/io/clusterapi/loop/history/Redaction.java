package io.clusterapi.loop.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides each value of an object that could hold a secret. Text in a spec stays only in the fields
 * that are listed here, so a new field is hidden until somebody lists it. A status stays:
 * controllers write it, and they write no secrets.
 */
public final class Redaction {
  public static final TextNode HIDDEN = TextNode.valueOf("(hidden)");

  /** The fields of a spec whose text is a name, an id, an address or a choice. */
  private static final Set<String> PLAIN =
      Set.of(
          """
          address after allowedCIDRBlocks apiGroup apiVersion architecture arn availabilityZone
          availabilityZones biosUUID cachingType capacityReservationId cidr cidrBlock cidrBlocks
          class className cloneMode clusterName clusterResourceSetName computeCluster
          conditionType customImage datacenter dataSecretName datastore deviceName dnsDomain
          dnsName effect encoding failureDomain failureDomains folder format gallery host hostname
          httpEndpoint httpTokens iamInstanceProfile id image imageRepository imageTag instanceID
          instanceType internetGatewayId kind loadBalancerType location marketType maxInFlight
          maxSurge maxUnavailable name namespace natGatewayId networkName offer operator order
          osType path permissions polarity propagation protocol providerID providerIDList
          publisher region resourceGroup resourceID resourcePool role routeTableId scheme
          secretName serviceDomain sku sshKeyName status storageAccountType strategy subnetName
          template tenancy type uid unhealthyInRange unhealthyLessThanOrEqualTo version vmSize
          zone zones zoneType
          """
              .strip()
              .split("\\s+"));

  /** These fields are hidden as a whole, with their numbers and the keys of their maps. */
  private static final Set<String> OPAQUE =
      Set.of("value", "data", "userData", "settings", "protectedSettings", "customVMXKeys");

  private static final Set<String> OPAQUE_IN_STATUS = Set.of("data", "userData");

  private static final Set<String> LABELS = Set.of("labels", "matchLabels");

  private static final List<String> METADATA =
      List.of(
          "name",
          "namespace",
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp",
          "labels",
          "ownerReferences",
          "finalizers");

  /** Other tools copy whole manifests into their annotations. */
  private static final Pattern OWN_ANNOTATION =
      Pattern.compile("([^/]+\\.)?(clusters?\\.x-k8s|capi\\.clusterapi)\\.io/.*");

  /** A document, such as kubeadm's configuration, does not match. */
  private static final Pattern SIMPLE_VALUE = Pattern.compile("[\\w.,:/+-]{0,253}");

  private static final int MAX_HIDDEN_CHANGES = 30;

  private Redaction() {}

  /** A copy without secrets. It shares nodes with the object, so nobody may modify it in depth. */
  static ObjectNode apply(ObjectNode object) {
    ObjectNode copy = object.objectNode();
    copy.set("apiVersion", object.get("apiVersion"));
    copy.set("kind", object.get("kind"));
    ObjectNode metadata = copy.putObject("metadata");
    JsonNode original = object.path("metadata");
    METADATA.stream().filter(original::has).forEach(key -> metadata.set(key, original.get(key)));
    if (original.get("annotations") instanceof ObjectNode annotations) {
      metadata.set("annotations", redactAnnotations(annotations));
    }
    if (object.has("spec")) {
      copy.set("spec", redactSpec("spec", object.get("spec")));
    }
    if (object.has("status")) {
      copy.set("status", redactStatus(object.get("status")));
    }
    return copy;
  }

  /** The paths of the values that are hidden in {@code redacted} and differ between two states. */
  static List<String> findHiddenChanges(JsonNode before, JsonNode after, ObjectNode redacted) {
    List<String> paths = new ArrayList<>();
    for (String part : List.of("spec", "metadata")) {
      collect(part, before.path(part), after.path(part), redacted.path(part), paths);
    }
    return paths;
  }

  private static void collect(
      String path, JsonNode before, JsonNode after, JsonNode redacted, List<String> paths) {
    if (before.isMissingNode() || before.equals(after) || paths.size() == MAX_HIDDEN_CHANGES) {
      return;
    }
    if (HIDDEN.equals(redacted)) {
      paths.add(path);
      return;
    }
    Map<String, JsonNode> earlier = FieldPaths.children(before, after);
    Map<String, JsonNode> later = FieldPaths.children(after, before);
    JsonNode missing = MissingNode.getInstance();
    FieldPaths.children(redacted, before)
        .forEach(
            (step, child) ->
                collect(
                    path + step,
                    earlier.getOrDefault(step, missing),
                    later.getOrDefault(step, missing),
                    child,
                    paths));
  }

  private static JsonNode redactSpec(String field, JsonNode node) {
    if (OPAQUE.contains(field)) {
      return HIDDEN;
    }
    if (node instanceof ObjectNode object) {
      if (LABELS.contains(field)) {
        return object;
      }
      if (field.equals("annotations")) {
        return redactAnnotations(object);
      }
      ObjectNode copy = object.objectNode();
      object.properties().forEach(e -> copy.set(e.getKey(), redactSpec(e.getKey(), e.getValue())));
      return copy;
    }
    if (node instanceof ArrayNode list) {
      ArrayNode copy = list.arrayNode();
      list.forEach(item -> copy.add(redactSpec(field, item)));
      return copy;
    }
    return !node.isTextual() || isPlain(field, node.textValue()) ? node : HIDDEN;
  }

  private static boolean isPlain(String field, String text) {
    boolean urlWithPassword = text.contains("://") && (text.contains("@") || text.contains("?"));
    return text.isEmpty() || (PLAIN.contains(field) && !urlWithPassword);
  }

  private static ObjectNode redactAnnotations(ObjectNode annotations) {
    ObjectNode copy = annotations.objectNode();
    for (Map.Entry<String, JsonNode> annotation : annotations.properties()) {
      String key = annotation.getKey();
      boolean plain =
          OWN_ANNOTATION.matcher(key).matches()
              && SIMPLE_VALUE.matcher(annotation.getValue().asText()).matches();
      copy.set(key, plain ? annotation.getValue() : HIDDEN);
    }
    return copy.without("kubectl.kubernetes.io/last-applied-configuration");
  }

  private static JsonNode redactStatus(JsonNode node) {
    if (node instanceof ObjectNode object) {
      ObjectNode copy = object.objectNode();
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        String key = field.getKey();
        // The deprecated part repeats the conditions in their old form.
        if (!key.equals("deprecated")) {
          copy.set(key, OPAQUE_IN_STATUS.contains(key) ? HIDDEN : redactStatus(field.getValue()));
        }
      }
      return copy;
    }
    if (node instanceof ArrayNode list) {
      ArrayNode copy = list.arrayNode();
      list.forEach(item -> copy.add(redactStatus(item)));
      return copy;
    }
    return node;
  }
}

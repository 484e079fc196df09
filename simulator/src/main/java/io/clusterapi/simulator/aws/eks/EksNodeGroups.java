package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.instance.LaunchTemplates;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The calls on EKS node groups. {@link EksNodes} keeps their instances. */
public final class EksNodeGroups {
  private static final ResourceType TYPE = ResourceType.EKS_NODE_GROUP;
  private static final String CUSTOM = "CUSTOM";
  private static final String RELEASE = ".5-20260310";

  private final EksUpdates updates;
  private final EksNodes nodes;

  public EksNodeGroups(EksUpdates updates, EksNodes nodes) {
    this.updates = updates;
    this.nodes = nodes;
  }

  public void addTo(Actions actions) {
    actions
        .write("CreateNodegroup", this::create)
        .read(
            "DescribeNodegroup",
            call -> object("nodegroup", EksNodes.document(call, require(call))))
        .write(
            "UpdateNodegroupConfig",
            call -> updates.begin(call, require(call), "ConfigUpdate", () -> changeConfig(call)))
        .write(
            "UpdateNodegroupVersion",
            call -> updates.begin(call, require(call), "VersionUpdate", () -> changeVersion(call)))
        .write("DeleteNodegroup", this::delete);
  }

  private static String id(Call call) {
    return EksClusters.require(call).id() + "/" + call.json().path("nodegroupName").asText();
  }

  private static Resource require(Call call) {
    return call.require(TYPE, id(call));
  }

  private ObjectNode create(Call call) {
    return object(
        "nodegroup",
        EksClusters.findRepeated(call, TYPE, id(call)).orElseGet(() -> createNew(call)).shown());
  }

  private Resource createNew(Call call) {
    Resource cluster = EksClusters.requireRunning(call);
    JsonNode request = call.json();
    if (!Iam.isRole(call, request.path("nodeRole").asText())) {
      throw EksProtocol.invalid(
          "The role " + request.path("nodeRole").asText() + " cannot be found");
    }
    String vpc = cluster.shown().at("/resourcesVpcConfig/vpcId").asText();
    if (request.path("subnets").isEmpty()
        || !items(request.path("subnets"))
            .allMatch(id ->
                call.find(ResourceType.SUBNET, id.asText())
                    .filter(subnet -> subnet.text("vpcId").equals(vpc))
                    .isPresent())) {
      throw EksProtocol.invalid("Subnets specified must belong to the VPC: " + vpc);
    }
    Map<String, String> template = readTemplate(call, request.path("launchTemplate"));
    if (!template.isEmpty() && (request.has("diskSize") || request.has("remoteAccess"))) {
      throw EksProtocol.invalid(
          "Disk size and remote access must be specified within the launch template");
    }
    boolean custom = template.containsKey("ImageId");
    if (custom
        && Stream.of("amiType", "version", "releaseVersion")
            .anyMatch(
                field -> request.has(field) && !request.path(field).asText().equals(CUSTOM))) {
      throw EksProtocol.invalid(
          "You cannot specify amiType, version or releaseVersion with an image id in the launch template");
    }
    String version = request.path("version").asText(cluster.text("version"));
    ObjectNode shown =
        object(
            "nodegroupArn",
                EksClusters.arn(call, "nodegroup/" + id(call) + "/" + UUID.randomUUID()),
            "status", "CREATING",
            "version", version,
            "releaseVersion", request.path("releaseVersion").asText(version + RELEASE),
            "amiType", custom ? CUSTOM : request.path("amiType").asText("AL2023_x86_64_STANDARD"),
            "capacityType", "ON_DEMAND",
            "labels", object(),
            "updateConfig", object("maxUnavailable", 1),
            "scalingConfig", scale(object("minSize", 1, "maxSize", 2, "desiredSize", 2), request),
            "resources",
                object(
                    "autoScalingGroups",
                    array(
                        object(
                            "name",
                            "eks-"
                                + request.path("nodegroupName").asText()
                                + "-"
                                + UUID.randomUUID()))));
    Stream.of(
            "clusterName",
            "nodegroupName",
            "nodeRole",
            "subnets",
            "instanceTypes",
            "diskSize",
            "capacityType",
            "remoteAccess",
            "labels",
            "taints",
            "updateConfig",
            "nodeRepairConfig",
            "launchTemplate")
        .filter(request::has)
        .forEach(field -> shown.set(field, request.get(field)));
    checkVersion(
        cluster, shown.path("amiType").asText(), version, shown.path("releaseVersion").asText());
    Resource group = EksClusters.createTagged(call, TYPE, id(call), shown);
    EksAccessEntries.admitNodeGroups(call, cluster);
    nodes.schedule(call, group.id());
    return group;
  }

  private static void checkVersion(
      Resource cluster, String amiType, String version, String release) {
    int rank = Inventory.EKS_VERSIONS.indexOf(version);
    if (rank < 0 || rank > Inventory.EKS_VERSIONS.indexOf(cluster.text("version"))) {
      throw EksProtocol.invalid(
          "Nodegroup Kubernetes version %s must not be greater than the cluster's, %s"
              .formatted(version, cluster.text("version")));
    }
    if (!release.startsWith(version + ".")) {
      throw EksProtocol.invalid(
          "Requested release version %s is not valid for kubernetes version %s"
              .formatted(release, version));
    }
    if (amiType.startsWith("AL2_") && rank > Inventory.EKS_VERSIONS.indexOf("1.32")) {
      throw EksProtocol.invalid(
          "AMI Type " + amiType + " is only supported for kubernetes versions 1.32 or earlier");
    }
  }

  /** The contents of the user's launch template; empty without one. */
  static Map<String, String> readTemplate(Call call, JsonNode reference) {
    if (reference.isMissingNode()) {
      return new TreeMap<>();
    }
    Map<String, String> contents =
        call.find(ResourceType.LAUNCH_TEMPLATE, reference.path("id").asText())
            .flatMap(template ->
                LaunchTemplates.contents(template, reference.path("version").asText("$Default")))
            .orElseThrow(
                () -> EksProtocol.invalid("The launch template or its version does not exist"));
    if (contents.keySet().stream()
        .anyMatch(key ->
            key.startsWith("IamInstanceProfile")
                || key.startsWith("InstanceMarketOptions")
                || key.endsWith("SubnetId"))) {
      throw EksProtocol.invalid(
          "The launch template must not specify an instance profile, market options or a subnet");
    }
    return contents;
  }

  private static ObjectNode scale(ObjectNode sizes, JsonNode request) {
    request
        .path("scalingConfig")
        .properties()
        .forEach(size -> sizes.set(size.getKey(), size.getValue()));
    int desired = sizes.path("desiredSize").asInt();
    if (sizes.path("maxSize").asInt() < Math.max(1, desired)
        || desired < sizes.path("minSize").asInt()) {
      throw EksProtocol.invalid(
          "The desired size must be between the minimum and the maximum size: " + sizes);
    }
    return sizes;
  }

  private static ObjectNode changeConfig(Call call) {
    JsonNode request = call.json();
    ObjectNode present = EksNodes.document(call, require(call));
    ObjectNode labels = present.withObjectProperty("labels");
    items(request.at("/labels/removeLabels")).forEach(key -> labels.remove(key.asText()));
    request
        .at("/labels/addOrUpdateLabels")
        .properties()
        .forEach(label -> labels.set(label.getKey(), label.getValue()));
    Map<String, JsonNode> taints = new TreeMap<>();
    items(present.path("taints")).forEach(taint -> taints.put(key(taint), taint));
    items(request.at("/taints/removeTaints")).forEach(taint -> taints.remove(key(taint)));
    items(request.at("/taints/addOrUpdateTaints")).forEach(taint -> taints.put(key(taint), taint));
    ObjectNode change =
        object(
            "labels",
            labels,
            "taints",
            arrayOf(List.copyOf(taints.values())),
            "scalingConfig",
            scale(present.withObjectProperty("scalingConfig"), request));
    Stream.of("updateConfig", "nodeRepairConfig")
        .filter(request::has)
        .forEach(field -> change.set(field, request.get(field)));
    return change;
  }

  private static String key(JsonNode taint) {
    return taint.path("key").asText() + ":" + taint.path("effect").asText();
  }

  /** Without a version, EKS takes the nodes to that of the cluster. */
  private static ObjectNode changeVersion(Call call) {
    JsonNode request = call.json();
    Resource group = require(call);
    ObjectNode change = object();
    if (request.has("launchTemplate")) {
      if (!request.at("/launchTemplate/id").equals(group.shown().at("/launchTemplate/id"))) {
        throw EksProtocol.invalid("The launch template must be that of the node group");
      }
      readTemplate(call, request.path("launchTemplate"));
      change.set("launchTemplate", request.get("launchTemplate"));
    }
    if (group.text("amiType").equals(CUSTOM)) {
      if (request.has("version") || request.has("releaseVersion")) {
        throw EksProtocol.invalid(
            "You cannot specify version or releaseVersion with an image id in the launch template");
      }
      return change;
    }
    Resource cluster = EksClusters.require(call);
    String version = request.path("version").asText(cluster.text("version"));
    String release = request.path("releaseVersion").asText(version + RELEASE);
    checkVersion(cluster, group.text("amiType"), version, release);
    if (Inventory.EKS_VERSIONS.indexOf(version)
        < Inventory.EKS_VERSIONS.indexOf(group.text("version"))) {
      throw EksProtocol.invalid("Nodegroup cannot be downgraded to version " + version);
    }
    return change.put("version", version).put("releaseVersion", release);
  }

  private ObjectNode delete(Call call) {
    Resource group =
        call.transaction().put(require(call).with(shown -> shown.put("status", "DELETING")));
    nodes.schedule(call, group.id());
    return object("nodegroup", group.shown());
  }
}

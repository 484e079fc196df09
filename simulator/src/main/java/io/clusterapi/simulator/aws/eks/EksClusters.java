package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.AwsSettings;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Quotas;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.aws.network.NetworkInterfaces;
import io.clusterapi.simulator.aws.network.SecurityGroups;
import io.clusterapi.simulator.cloud.LoopbackAddresses;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.workload.pki.Authority;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** EKS clusters: their creation, description, tags and deletion. */
public final class EksClusters {

  private static final int FIRST_SHARED_PORT = 17443;
  private static final List<ResourceType> TAGGED =
      List.of(
          ResourceType.EKS_CLUSTER,
          ResourceType.EKS_ADDON,
          ResourceType.EKS_ACCESS_ENTRY,
          ResourceType.EKS_IDENTITY_PROVIDER,
          ResourceType.EKS_POD_IDENTITY,
          ResourceType.EKS_NODE_GROUP,
          ResourceType.EKS_FARGATE_PROFILE);

  private final Quotas quotas;
  private final Later later;
  private final AwsSettings settings;
  private final LoopbackAddresses addresses;
  private final EksHosting hosting;

  public EksClusters(
      Quotas quotas,
      Later later,
      AwsSettings settings,
      LoopbackAddresses addresses,
      EksHosting hosting) {
    this.quotas = quotas;
    this.later = later;
    this.settings = settings;
    this.addresses = addresses;
    this.hosting = hosting;
  }

  public void addTo(Actions actions) {
    actions
        .write("CreateCluster", this::create)
        .read("DescribeCluster", call -> object("cluster", require(call).shown()))
        .read(
            "ListClusters",
            call ->
                object(
                    "clusters",
                    call.list(ResourceType.EKS_CLUSTER).stream().map(Resource::id).toList()))
        .write("DeleteCluster", this::delete)
        .write("TagResource", this::tag)
        .write("UntagResource", this::tag);
  }

  /** The cluster that the path names. */
  static Resource require(Call call) {
    return call.require(ResourceType.EKS_CLUSTER, call.json().path("clusterName").asText());
  }

  /** The same, if it takes add-ons, access entries and nodes. */
  static Resource requireRunning(Call call) {
    Resource cluster = require(call);
    if (!Set.of("ACTIVE", "UPDATING").contains(cluster.text("status"))) {
      throw new AwsError(
          "InvalidRequestException", "Cluster '" + cluster.id() + "' is not in ACTIVE status");
    }
    return cluster;
  }

  /** The resources of a type whose field clusterName names the cluster. */
  static List<Resource> children(Call call, ResourceType type, String cluster) {
    return call.mentioning(type, cluster, one -> one.text("clusterName").equals(cluster));
  }

  static String arn(Call call, String path) {
    return "arn:aws:eks:" + call.region() + ":" + call.account() + ":" + path;
  }

  /** Creates a resource with the tags and the token of the call. */
  static Resource createTagged(Call call, ResourceType type, String id, ObjectNode shown) {
    Map<String, String> tags = readTags(call.json());
    String token = EksProtocol.readToken(call);
    shown.put("createdAt", call.now().getEpochSecond());
    tags.forEach(shown.putObject("tags")::put);
    return call.transaction()
        .put(
            Records.create(call, type, id, id, shown, tags, token)
                .withHidden(hidden ->
                    hidden.put("name", id).put("token", token).set("tags", Tags.set(tags))));
  }

  /**
   * The resource that an earlier call with the same token has made.
   *
   * @throws AwsError when another call has taken the name
   */
  static Optional<Resource> findRepeated(Call call, ResourceType type, String id) {
    Optional<Resource> found = call.find(type, id);
    String token = EksProtocol.readToken(call);
    if (found.isPresent() && (token.isEmpty() || !found.get().secret("token").equals(token))) {
      throw EksProtocol.inUse("A resource already exists with name: " + id);
    }
    return found;
  }

  private static Map<String, String> readTags(JsonNode holder) {
    Map<String, String> tags = new LinkedHashMap<>();
    holder
        .path("tags")
        .properties()
        .forEach(tag -> tags.put(tag.getKey(), tag.getValue().asText()));
    Tags.check(tags, "InvalidParameterException");
    return tags;
  }

  /** The user data with which EKS starts the instances of a node group. */
  static String nodeUserData(Resource cluster, List<String> kubeletFlags) {
    ObjectNode facts =
        object(
            "name",
            cluster.id(),
            "apiServerEndpoint",
            cluster.text("endpoint"),
            "certificateAuthority",
            cluster.shown().at("/certificateAuthority/data"),
            "cidr",
            cluster.secret("serviceRange"));
    ObjectNode config =
        object(
            "apiVersion",
            "node.eks.aws/v1alpha1",
            "kind",
            "NodeConfig",
            "spec",
            object("cluster", facts, "kubelet", object("flags", kubeletFlags)));
    return "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"//\"\n\n--//\nContent-Type: application/node.eks.aws\n\n"
        + config
        + "\n--//--\n";
  }

  private ObjectNode create(Call call) {
    String name = call.json().path("name").asText();
    if (!name.matches("[0-9A-Za-z][A-Za-z0-9_-]{0,99}")) {
      throw EksProtocol.invalid("The name parameter contains invalid characters: " + name);
    }
    return object(
        "cluster",
        findRepeated(call, ResourceType.EKS_CLUSTER, name)
            .orElseGet(() -> createNew(call, name))
            .shown());
  }

  private Resource createNew(Call call, String name) {
    JsonNode request = call.json();
    String version = request.path("version").asText(Inventory.EKS_VERSIONS.getLast());
    if (!Inventory.EKS_VERSIONS.contains(version)) {
      throw EksProtocol.invalid("unsupported Kubernetes version " + version);
    }
    if (!Iam.isRole(call, request.path("roleArn").asText())) {
      throw EksProtocol.invalid(
          "Role with arn: "
              + request.path("roleArn").asText()
              + ", could not be assumed because it does not exist or the trusted entity is not correct");
    }
    quotas.check(
        ResourceType.EKS_CLUSTER,
        () -> call.list(ResourceType.EKS_CLUSTER).size(),
        "ResourceLimitExceededException",
        "Maximum number of clusters exceeded.");
    boolean ipv6 = request.at("/kubernetesNetworkConfig/ipFamily").asText().equals("ipv6");
    List<Resource> subnets = readSubnets(call, ipv6);
    String vpc = subnets.getFirst().text("vpcId");
    Resource group =
        SecurityGroups.createPart(
            call,
            "eks-cluster-sg-" + name + "-" + Ids.hex(8),
            vpc,
            Map.of("kubernetes.io/cluster/" + name, "owned", "aws:eks:cluster-name", name));
    List<Resource> groups = new ArrayList<>(List.of(group));
    items(request.at("/resourcesVpcConfig/securityGroupIds"))
        .forEach(id -> groups.add(known(call, ResourceType.SECURITY_GROUP, id)));
    List<String> interfaces =
        subnets.stream()
            .limit(2)
            .map(subnet ->
                NetworkInterfaces.createPart(
                        call, subnet, "Amazon EKS " + name, "interface", groups, Optional.empty())
                    .id())
            .toList();
    String range =
        ipv6
            ? "fd12:3456:789a::/108"
            : request
                .at("/kubernetesNetworkConfig/serviceIpv4Cidr")
                .asText(
                    subnets.getFirst().text("cidrBlock").startsWith("10.")
                        ? "172.20.0.0/16"
                        : "10.100.0.0/16");
    ObjectNode shown =
        object(
            "name",
            name,
            "arn",
            arn(call, "cluster/" + name),
            "version",
            version,
            "roleArn",
            request.path("roleArn"),
            "status",
            "CREATING",
            "resourcesVpcConfig",
            EksSettings.withEndpointAccess(
                object(
                    "vpcId",
                    vpc,
                    "clusterSecurityGroupId",
                    group.id(),
                    "endpointPublicAccess",
                    true,
                    "endpointPrivateAccess",
                    false,
                    "publicAccessCidrs",
                    array("0.0.0.0/0")),
                request),
            "kubernetesNetworkConfig",
            object(
                "ipFamily",
                ipv6 ? "ipv6" : "ipv4",
                ipv6 ? "serviceIpv6Cidr" : "serviceIpv4Cidr",
                range),
            "logging",
            EksSettings.withLogs(object(), request),
            "encryptionConfig",
            request.get("encryptionConfig"),
            "accessConfig",
            object(
                "authenticationMode",
                request.at("/accessConfig/authenticationMode").asText("CONFIG_MAP")),
            "controlPlaneScalingConfig",
            EksSettings.readScaling(request),
            "upgradePolicy",
            object("supportType", request.at("/upgradePolicy/supportType").asText("EXTENDED")));
    Authority authority = Authority.create("kubernetes");
    boolean admin =
        request.at("/accessConfig/bootstrapClusterCreatorAdminPermissions").asBoolean(true);
    ObjectNode facts =
        object(
            "host",
            addresses.next(call.transaction()),
            "port",
            choosePort(call),
            "serviceRange",
            range,
            "authority",
            authority.certificatePem(),
            "authorityKey",
            authority.keyPem(),
            "interfaces",
            interfaces,
            "addons",
            request.path("bootstrapSelfManagedAddons").asBoolean(true),
            "administrator",
            admin ? EksHosting.principal(call.caller()) : "");
    Resource cluster =
        call.transaction()
            .put(
                createTagged(call, ResourceType.EKS_CLUSTER, name, shown)
                    .withHidden(hidden -> hidden.setAll(facts)));
    later.after(call, settings.loadBalancerDelay(), next -> finish(next, name));
    return cluster;
  }

  private int choosePort(Call call) {
    return addresses.shared()
        ? call.list(ResourceType.EKS_CLUSTER).stream()
            .mapToInt(other -> other.hidden().path("port").asInt() + 1)
            .max()
            .orElse(FIRST_SHARED_PORT)
        : HostedCluster.PORT;
  }

  private static List<Resource> readSubnets(Call call, boolean ipv6) {
    List<Resource> subnets =
        items(call.json().at("/resourcesVpcConfig/subnetIds"))
            .map(id -> known(call, ResourceType.SUBNET, id))
            .toList();
    if (subnets.stream().map(subnet -> subnet.text("availabilityZone")).distinct().count() < 2) {
      throw EksProtocol.invalid("Subnets specified must be in at least two different AZs");
    }
    if (subnets.stream().map(subnet -> subnet.text("vpcId")).distinct().count() > 1) {
      throw EksProtocol.invalid("Subnets specified must belong to the same VPC");
    }
    if (ipv6
        && subnets.stream()
            .anyMatch(subnet -> subnet.shown().path("ipv6CidrBlockAssociationSet").isEmpty())) {
      throw EksProtocol.invalid("The subnets of an IPv6 cluster must have IPv6 CIDR blocks");
    }
    return subnets;
  }

  private static Resource known(Call call, ResourceType type, JsonNode id) {
    return call.heardOf(type, id.asText())
        .orElseThrow(() -> EksProtocol.invalid(type.notFound(id.asText()).getMessage()));
  }

  /** Ends a creation or a deletion. */
  private void finish(Call call, String name) {
    call.find(ResourceType.EKS_CLUSTER, name)
        .ifPresent(cluster -> {
          if (cluster.text("status").equals("CREATING")) {
            activate(call, cluster);
          } else if (cluster.text("status").equals("DELETING")) {
            remove(call, cluster);
          }
        });
  }

  private void activate(Call call, Resource cluster) {
    String issuer =
        "https://oidc.eks."
            + call.region()
            + ".amazonaws.com/id/"
            + Ids.hex(32).toUpperCase(Locale.ROOT);
    call.transaction()
        .put(
            cluster.with(shown ->
                shown.setAll(
                    object(
                        "status",
                        "ACTIVE",
                        "endpoint",
                        "https://" + EksHosting.endpoint(cluster),
                        "certificateAuthority",
                        object(
                            "data",
                            Base64.getEncoder()
                                .encodeToString(
                                    cluster.secret("authority").getBytes(StandardCharsets.UTF_8))),
                        "identity",
                        object("oidc", object("issuer", issuer))))));
  }

  private ObjectNode delete(Call call) {
    Resource cluster = require(call);
    if (Set.of("CREATING", "UPDATING").contains(cluster.text("status"))) {
      throw EksProtocol.inUse(
          "Cannot delete because cluster " + cluster.id() + " is " + cluster.text("status"));
    }
    if (!children(call, ResourceType.EKS_NODE_GROUP, cluster.id()).isEmpty()) {
      throw EksProtocol.inUse("Cluster has nodegroups attached");
    }
    if (!children(call, ResourceType.EKS_FARGATE_PROFILE, cluster.id()).isEmpty()) {
      throw EksProtocol.inUse("Cluster has Fargate profiles attached");
    }
    later.after(call, settings.loadBalancerDelay(), next -> finish(next, cluster.id()));
    return object(
        "cluster",
        call.transaction().put(cluster.with(shown -> shown.put("status", "DELETING"))).shown());
  }

  /** EKS leaves its security group behind while an interface has it. */
  private void remove(Call call, Resource cluster) {
    for (ResourceType type :
        List.of(
            ResourceType.EKS_ADDON,
            ResourceType.EKS_ACCESS_ENTRY,
            ResourceType.EKS_IDENTITY_PROVIDER,
            ResourceType.EKS_POD_IDENTITY,
            ResourceType.EKS_UPDATE)) {
      children(call, type, cluster.id()).forEach(child -> Records.delete(call, type, child));
    }
    items(cluster.hidden().path("interfaces"))
        .flatMap(id -> call.find(ResourceType.NETWORK_INTERFACE, id.asText()).stream())
        .forEach(one -> NetworkInterfaces.remove(call, one));
    if (countWearers(call, cluster) == 0) {
      call.find(ResourceType.SECURITY_GROUP, securityGroup(cluster))
          .ifPresent(group -> Records.delete(call, ResourceType.SECURITY_GROUP, group));
    }
    Records.delete(call, ResourceType.EKS_CLUSTER, cluster);
    call.transaction().afterCommit(() -> hosting.end(cluster));
  }

  static String securityGroup(Resource cluster) {
    return cluster.shown().at("/resourcesVpcConfig/clusterSecurityGroupId").asText();
  }

  /** The number of interfaces that have the cluster's security group. */
  static int countWearers(Call call, Resource cluster) {
    String group = securityGroup(cluster);
    return call.mentioning(
            ResourceType.NETWORK_INTERFACE, group, one -> NetworkInterfaces.wears(one, group))
        .size();
  }

  /** Adds the call's tags, and removes its tagKeys. */
  private ObjectNode tag(Call call) {
    String arn = call.json().path("resourceArn").asText();
    Resource resource =
        TAGGED.stream()
            .flatMap(type ->
                call
                    .mentioning(
                        type,
                        arn,
                        one -> items(one.shown()).anyMatch(value -> value.asText().equals(arn)))
                    .stream())
            .findFirst()
            .orElseThrow(
                () -> new AwsError(404, "NotFoundException", "Resource not found: " + arn));
    Map<String, String> tags = readTags(resource.shown());
    tags.putAll(readTags(call.json()));
    items(call.json().path("tagKeys")).forEach(key -> tags.remove(key.asText()));
    Tags.check(tags, "BadRequestException");
    call.transaction().put(resource.with(shown -> tags.forEach(shown.putObject("tags")::put)));
    return object();
  }

  public void resume(World world) {
    for (Resource cluster : world.everywhere(Call.CLOUD, ResourceType.EKS_CLUSTER.type())) {
      hosting.serve(cluster);
      later.resume(cluster.key(), settings.loadBalancerDelay(), next -> finish(next, cluster.id()));
    }
  }
}

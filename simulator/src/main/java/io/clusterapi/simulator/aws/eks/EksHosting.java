package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.account.SecurityTokens;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Caller;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.View;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineRegistry;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs the Kubernetes API of each EKS cluster, and decides who may use it. */
public final class EksHosting {
  private static final String TOKEN = "k8s-aws-v1.";
  private static final Duration TOKEN_LIFE = Duration.ofMinutes(15);
  private static final DateTimeFormatter SIGNED = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX");
  private static final String MASTERS = "system:masters";

  private static final String NETWORK_PLUGIN =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: aws-node, namespace: kube-system}
      spec:
        selector: {matchLabels: {k8s-app: aws-node}}
        template:
          metadata: {labels: {k8s-app: aws-node}}
          spec:
            hostNetwork: true
            tolerations: [{operator: Exists}]
            containers:
            - name: aws-node
              image: eks/amazon-k8s-cni
              env: [{name: WARM_ENI_TARGET, value: "1"}]
              volumeMounts: [{name: cni-net-dir, mountPath: /host/etc/cni/net.d}]
            volumes: [{name: cni-net-dir, hostPath: {path: /etc/cni/net.d}}]
      """;

  private final World world;
  private final MachineRegistry registry;

  public EksHosting(World world, MachineRegistry registry) {
    this.world = world;
    this.registry = registry;
    world.onCommit(keys -> keys.forEach(this::follow));
  }

  /** A new version must be served, and a waiting node may be admitted now. */
  private void follow(ResourceKey changed) {
    if (changed.type().startsWith("eks-")) {
      String name = changed.id().replaceFirst("/.*", "");
      // Under the world's lock, so that a later state or the deletion is never overtaken.
      world.read(view -> {
        view.find(changed.scope(), ResourceType.EKS_CLUSTER.type(), name).ifPresent(this::serve);
        return null;
      });
    }
  }

  void serve(Resource cluster) {
    boolean addons = cluster.hidden().path("addons").asBoolean();
    registry.host(
        new HostedCluster(
            cluster.id(),
            cluster.secret("host"),
            cluster.hidden().path("port").asInt(),
            Inventory.eksRelease(cluster.text("version")),
            cluster.secret("serviceRange"),
            cluster.secret("authority"),
            cluster.secret("authorityKey"),
            new HostedCluster.Addons(
                "eks", addons, addons ? Optional.of(NETWORK_PLUGIN) : Optional.empty()),
            false,
            world.read(view -> findMappedRoles(view, cluster)),
            new Gate(cluster)));
  }

  private static Set<String> findMappedRoles(View view, Resource cluster) {
    return view
        .mentioning(cluster.key().scope(), ResourceType.EKS_NODE_GROUP.type(), cluster.id())
        .stream()
        .filter(group -> readsMappings(cluster) && group.text("clusterName").equals(cluster.id()))
        .map(group -> group.text("nodeRole"))
        .collect(Collectors.toSet());
  }

  private static boolean readsMappings(Resource cluster) {
    return !cluster.shown().at("/accessConfig/authenticationMode").asText().equals("API");
  }

  void end(Resource cluster) {
    registry.unhost(endpoint(cluster));
  }

  static String endpoint(Resource cluster) {
    return cluster.secret("host") + ":" + cluster.secret("port");
  }

  /** The IAM user of a caller, or the role of its session. */
  static String principal(Caller caller) {
    return caller.sessionArn().isEmpty()
        ? "arn:aws:iam::" + caller.account() + ":user/simulated"
        : Iam.roleArn(caller.account(), caller.sessionArn().split("/", -1)[1]);
  }

  /** The signer of a token that is valid now. As in all calls, the signature is not checked. */
  private Optional<Caller> readToken(View view, String token) {
    if (!token.startsWith(TOKEN) || token.endsWith("=")) {
      return Optional.empty();
    }
    try {
      URI url =
          URI.create(
              new String(
                  Base64.getUrlDecoder().decode(token.substring(TOKEN.length())),
                  StandardCharsets.UTF_8));
      Map<String, String> query = EksProtocol.readQuery(Objects.toString(url.getRawQuery(), ""));
      Instant now = world.clock().instant();
      Instant signed = SIGNED.parse(query.getOrDefault("X-Amz-Date", ""), Instant::from);
      Caller caller = Caller.of("Credential=" + query.get("X-Amz-Credential"));
      boolean valid =
          "https".equals(url.getScheme())
              && Objects.toString(url.getHost())
                  .matches("sts\\.([a-z0-9-]+\\.)?amazonaws\\.com(\\.cn)?")
              && "GetCallerIdentity".equals(query.get("Action"))
              && query.containsKey("X-Amz-Signature")
              && List.of(query.getOrDefault("X-Amz-SignedHeaders", "").split(";"))
                  .contains("x-k8s-aws-id")
              && caller.service().equals("sts")
              && Duration.between(signed, now).abs().compareTo(TOKEN_LIFE) < 0;
      return valid ? Optional.of(SecurityTokens.resolve(view, caller, now)) : Optional.empty();
    } catch (IllegalArgumentException | DateTimeException | AwsError _) {
      return Optional.empty();
    }
  }

  /** Access to one cluster. An access entry comes before aws-auth. */
  private final class Gate implements HostedCluster.Gate {
    private final Resource cluster;

    Gate(Resource cluster) {
      this.cluster = cluster;
    }

    @Override
    public Optional<HostedCluster.Identity> identify(String token, JsonNode mappings) {
      return world.read(view ->
          readToken(view, token).flatMap(caller -> findUser(view, principal(caller), mappings)));
    }

    @Override
    public boolean admits(Machine machine, JsonNode mappings) {
      Scope scope = cluster.key().scope();
      return world.read(view ->
          view.find(scope, ResourceType.INSTANCE.type(), machine.id())
              .filter(instance ->
                  Documents.anyWhere(
                      instance.shown().path("groupSet"),
                      "groupId",
                      EksClusters.securityGroup(cluster)))
              .map(instance ->
                  instance
                      .shown()
                      .at("/iamInstanceProfile/arn")
                      .asText()
                      .replace(":instance-profile/", ":role/"))
              .filter(role ->
                  findUser(view, role, mappings)
                      .filter(user -> user.groups().contains("system:nodes"))
                      .isPresent())
              .isPresent());
    }

    private Optional<HostedCluster.Identity> findUser(
        View view, String principal, JsonNode mappings) {
      if (principal.equals(cluster.secret("administrator"))) {
        return Optional.of(new HostedCluster.Identity("kubernetes-admin", Set.of(MASTERS)));
      }
      return view.find(
              cluster.key().scope(),
              ResourceType.EKS_ACCESS_ENTRY.type(),
              cluster.id() + "/" + principal)
          .map(EksHosting::userOf)
          .or(() -> readsMappings(cluster) ? findMapped(principal, mappings) : Optional.empty());
    }
  }

  /** Of the access policies, only that of cluster administrators gives rights. */
  private static HostedCluster.Identity userOf(Resource entry) {
    Set<String> groups = readTexts(entry.shown().path("kubernetesGroups"));
    if (entry.text("type").startsWith("EC2")) {
      groups.add("system:nodes");
    }
    if (items(entry.hidden().path("policies"))
        .anyMatch(policy ->
            policy.path("policyArn").asText().endsWith("/AmazonEKSClusterAdminPolicy")
                && policy.at("/accessScope/type").asText().equals("cluster"))) {
      groups.add(MASTERS);
    }
    return new HostedCluster.Identity(entry.text("username"), groups);
  }

  private static Optional<HostedCluster.Identity> findMapped(String principal, JsonNode mappings) {
    boolean role = principal.contains(":role/");
    try {
      return items(
              Json.read(
                  mappings
                      .path(role ? "mapRoles" : "mapUsers")
                      .asText("[]")
                      .getBytes(StandardCharsets.UTF_8),
                  true))
          .filter(entry -> entry.path(role ? "rolearn" : "userarn").asText().equals(principal))
          .findFirst()
          .map(entry ->
              new HostedCluster.Identity(
                  entry.path("username").asText(), readTexts(entry.path("groups"))));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Set<String> readTexts(JsonNode list) {
    return items(list).map(JsonNode::asText).collect(Collectors.toCollection(HashSet::new));
  }
}

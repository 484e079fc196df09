package io.clusterapi.aws;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.eks.EksDrivers;
import io.clusterapi.aws.cloud.eks.OwnRoleDriver;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.workload.WorkloadClusters;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.api.WorkloadSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import software.amazon.awssdk.services.eks.EksAsyncClient;
import software.amazon.awssdk.services.eks.model.Cluster;

/** EKS for the contract suite. The simulator runs the clusters' Kubernetes APIs. */
class EksFixture extends AwsFixture {
  static final String ADMIN = "arn:aws:iam::123456789012:role/operators";
  static final String ADMIN_POLICY =
      "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy";

  /** The only role of a simulated account that trusts EKS Pod Identity. */
  static final String POD_ROLE =
      "arn:aws:iam::123456789012:role/controllers.cluster-api-provider-aws.sigs.k8s.io";

  /** Shared, because each has an event loop. Its threads are daemons. */
  static final WorkloadClients WORKLOADS = WorkloadClients.create(WorkloadSettings.defaults());

  /** The regions in which other namespaces declare the same eksClusterName. */
  volatile Set<String> regionsOfNamesakes = Set.of();

  /** The setting capi.aws.role-policies of the next process. */
  volatile List<String> rolePolicies = List.of();

  /** The cases with identities declare an AWSCluster. */
  @Override
  public List<LoginFixture> logins() {
    return super.logins().subList(0, 1);
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    List<PartDriver> all = new ArrayList<>(super.drivers(around));
    all.addAll(
        EksDrivers.all(
            new AwsCalls(clients(around.simulator()), around.limiter()),
            (_, _) -> Uni.createFrom().item(regionsOfNamesakes),
            around.secrets(),
            WORKLOADS,
            around.blocking(),
            around.clock()));
    all.add(
        new OwnRoleDriver(
            new AwsCalls(clients(around.simulator()), around.limiter()), rolePolicies));
    return all;
  }

  @Override
  public Simulator.KubernetesFactory kubernetes() {
    return (vertx, data, endpoints, machines, ledger, time) -> {
      WorkloadClusters clusters =
          new WorkloadClusters(
              vertx,
              data,
              endpoints,
              ledger,
              time,
              io.clusterapi.simulator.workload.WorkloadSettings.of(new Properties()));
      clusters.start(machines);
      return clusters;
    };
  }

  /** A control plane in two zones, with the defaults of admission. */
  static AWSManagedControlPlane controlPlane(String name, String more) {
    return admit(
        AWSManagedControlPlane.class,
        name,
        "{region: eu-central-1, sshKeyName: default, version: v1.35.3, network: {vpc: {availabilityZoneUsageLimit: 2}}, %s}"
            .formatted(more));
  }

  /**
   * @param spec YAML
   */
  static <T extends HasMetadata> T admit(Class<T> type, String name, String spec) {
    Kind kind = Kinds.of(type);
    try {
      ObjectNode tree =
          (ObjectNode)
              new YAMLMapper()
                  .readTree(
                      "{apiVersion: %s, kind: %s, metadata: {namespace: default, name: %s}, spec: %s}"
                          .formatted(kind.apiVersion(), kind.kind(), name, spec));
      return Mapper.fromTree(
          Admission.admit(kind, tree, Optional.empty(), FieldValidation.STRICT).object(), type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(spec, e);
    }
  }

  private static List<HasMetadata> declare(String name) {
    return List.of(
        controlPlane(
            name,
            """
            associateOIDCProvider: true, addons: [{name: vpc-cni, version: v1.19.2-eksbuild.1}],
            accessConfig: {authenticationMode: api_and_config_map},
            podIdentityAssociations: [{serviceAccountName: app, roleARN: "%s"}],
            accessEntries: [{principalARN: "%s", accessPolicies: [{policyARN: "%s", accessScope: {type: cluster}}]}]
            """
                .formatted(POD_ROLE, ADMIN, ADMIN_POLICY)),
        template());
  }

  @Override
  public List<HasMetadata> declared() {
    return declare(NAME);
  }

  @Override
  public List<HasMetadata> neighbor() {
    return declare(NEIGHBOR);
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    return Optional.of(declared());
  }

  @Override
  public boolean covers(String call) {
    return call.startsWith("eks:") || call.startsWith("iam:");
  }

  @Override
  public Set<String> constants() {
    return Set.of(
        "iam:GetRole", "iam:GetInstanceProfile", "ssm:GetParameter", "sts:GetCallerIdentity");
  }

  @Override
  public List<String> quotas() {
    return List.of("eks-cluster", "subnet", "instance");
  }

  @Override
  public List<String> renewableParts() {
    return List.of(PartKinds.nat(ZONE));
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "the public ranges of the endpoint",
            run ->
                eks(run)
                    .updateClusterConfig(r ->
                        r.name("default_demo")
                            .resourcesVpcConfig(access -> access.publicAccessCidrs("192.0.2.0/24")))
                    .join(),
            run ->
                run.surroundings()
                            .simulator()
                            .faults()
                            .calls()
                            .getOrDefault("eks:UpdateClusterConfig", 0)
                        > 1
                    && describe(run)
                        .resourcesVpcConfig()
                        .publicAccessCidrs()
                        .equals(List.of("0.0.0.0/0"))));
  }

  static void settle(ProviderRun run) {
    run.tick();
    run.until(
        "all is applied",
        () -> run.complaints().isEmpty() && run.snapshot().operations().isEmpty());
  }

  static AWSManagedControlPlane plane(ProviderRun run) {
    return run.object(AWSManagedControlPlane.class, "demo");
  }

  static void edit(ProviderRun run, String more, String version) {
    AWSManagedControlPlaneSpec spec = controlPlane("demo", more).getSpec();
    spec.network = plane(run).getSpec().network;
    spec.version = version;
    run.edit(plane(run), next -> next.setSpec(spec));
    run.restart();
  }

  static Optional<String> secret(ProviderRun run, String name) {
    return run.surroundings()
        .secrets()
        .secret("default", name)
        .await()
        .indefinitely()
        .map(found ->
            new String(
                Base64.getDecoder().decode(found.getData().get("value")), StandardCharsets.UTF_8));
  }

  static KubernetesClient connect(String kubeconfig) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(Config.fromKubeconfig(kubeconfig))
                .withRequestRetryBackoffLimit(0)
                .build())
        .build();
  }

  /** The answer to an action that the caller's policy lacks. */
  static Fault denied(String action) {
    return new Fault(action, Fault.Kind.ERROR, null, 0, null, 0, 403, "AccessDenied", null, null);
  }

  EksAsyncClient eks(ProviderRun run) {
    return clients(run.surroundings().simulator()).eks(ACCOUNT);
  }

  Cluster describe(ProviderRun run) {
    return eks(run).describeCluster(r -> r.name("default_demo")).join().cluster();
  }

  /** Any access entry that admits the role will do. */
  @Override
  public boolean mayBeShared(String part) {
    return part.startsWith("node-role-");
  }
}

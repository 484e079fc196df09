package io.clusterapi.simulator.aws;

import io.clusterapi.simulator.aws.account.AccountLimits;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.account.SecurityTokens;
import io.clusterapi.simulator.aws.balancer.Attributes;
import io.clusterapi.simulator.aws.balancer.ClassicLoadBalancers;
import io.clusterapi.simulator.aws.balancer.Listeners;
import io.clusterapi.simulator.aws.balancer.LoadBalancers;
import io.clusterapi.simulator.aws.balancer.TargetGroups;
import io.clusterapi.simulator.aws.balancer.Targets;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.AwsSettings;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Quotas;
import io.clusterapi.simulator.aws.eks.EksAccessEntries;
import io.clusterapi.simulator.aws.eks.EksAddons;
import io.clusterapi.simulator.aws.eks.EksClusters;
import io.clusterapi.simulator.aws.eks.EksFargateProfiles;
import io.clusterapi.simulator.aws.eks.EksHosting;
import io.clusterapi.simulator.aws.eks.EksIdentityProviders;
import io.clusterapi.simulator.aws.eks.EksNodeGroups;
import io.clusterapi.simulator.aws.eks.EksNodes;
import io.clusterapi.simulator.aws.eks.EksPodIdentities;
import io.clusterapi.simulator.aws.eks.EksSettings;
import io.clusterapi.simulator.aws.eks.EksUpdates;
import io.clusterapi.simulator.aws.instance.AwsMachines;
import io.clusterapi.simulator.aws.instance.Catalogue;
import io.clusterapi.simulator.aws.instance.InstanceLaunch;
import io.clusterapi.simulator.aws.instance.InstanceStates;
import io.clusterapi.simulator.aws.instance.Instances;
import io.clusterapi.simulator.aws.instance.KeyPairs;
import io.clusterapi.simulator.aws.instance.LaunchTemplates;
import io.clusterapi.simulator.aws.instance.ScalingActivities;
import io.clusterapi.simulator.aws.instance.ScalingGroups;
import io.clusterapi.simulator.aws.instance.SetAside;
import io.clusterapi.simulator.aws.instance.Volumes;
import io.clusterapi.simulator.aws.network.Addresses;
import io.clusterapi.simulator.aws.network.EgressGateways;
import io.clusterapi.simulator.aws.network.InternetGateways;
import io.clusterapi.simulator.aws.network.NatGateways;
import io.clusterapi.simulator.aws.network.NetworkInterfaces;
import io.clusterapi.simulator.aws.network.RouteTables;
import io.clusterapi.simulator.aws.network.SecurityGroupRules;
import io.clusterapi.simulator.aws.network.SecurityGroups;
import io.clusterapi.simulator.aws.network.Subnets;
import io.clusterapi.simulator.aws.network.Vpcs;
import io.clusterapi.simulator.aws.storage.Buckets;
import io.clusterapi.simulator.aws.storage.ParameterStore;
import io.clusterapi.simulator.aws.storage.Secrets;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LoopbackAddresses;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.SimulatedCloud;
import io.clusterapi.simulator.machine.Endpoints;
import io.clusterapi.simulator.machine.MachineRegistry;

/**
 * A simulated AWS: EC2, Auto Scaling, Elastic Load Balancing, Secrets Manager, the Parameter Store,
 * S3, STS, EKS and IAM over one world.
 */
public final class AwsCloud implements SimulatedCloud {
  /** Its name in scopes, the ledger and {@code Machine.cloud}. */
  public static final String CLOUD = Call.CLOUD;

  private final World world;
  private final Actions ec2 = new Actions();
  private final Actions balancing = new Actions();
  private final Actions classic = new Actions();
  private final Actions scaling = new Actions();
  private final Actions secrets = new Actions();
  private final Actions parameters = new Actions();
  private final Actions storage = new Actions();
  private final Actions tokens = new Actions();
  private final Actions eks = new Actions();
  private final Actions iam = new Actions();
  private final Actions serviceQuotas = new Actions();
  private final Actions freeTier = new Actions();
  private final EksClusters clusters;
  private final EksUpdates updates;
  private final EksNodes nodes;
  private final EksFargateProfiles profiles;
  private final NatGateways natGateways;
  private final InstanceStates states;
  private final LoadBalancers loadBalancers;
  private final ScalingActivities activities;
  private final AwsEndpoints endpoints;
  private final AwsApi api;

  public AwsCloud(
      World world,
      Faults faults,
      AwsSettings settings,
      Scheduler scheduler,
      LoopbackAddresses addresses,
      MachineRegistry registry) {
    this.world = world;
    Quotas quotas = new Quotas(settings.quotas(), faults);
    Later later = new Later(world, scheduler);
    AwsMachines machines = new AwsMachines(world, registry);
    natGateways = new NatGateways(quotas, later, settings);
    states = new InstanceStates(later, settings, machines, Targets::forgetInstance);
    loadBalancers = new LoadBalancers(quotas, later, settings, addresses);
    endpoints = new AwsEndpoints(world);

    new Vpcs(quotas).addTo(ec2);
    new AccountLimits(quotas, faults).addTo(ec2, iam, serviceQuotas, freeTier);
    new Subnets(quotas).addTo(ec2);
    new InternetGateways(quotas).addTo(ec2);
    new EgressGateways().addTo(ec2);
    new Addresses(quotas).addTo(ec2);
    natGateways.addTo(ec2);
    new RouteTables(quotas).addTo(ec2);
    new SecurityGroups(quotas).addTo(ec2);
    new SecurityGroupRules(settings).addTo(ec2);
    new NetworkInterfaces().addTo(ec2);
    new Volumes().addTo(ec2);
    new KeyPairs().addTo(ec2);
    new SetAside().addTo(ec2);
    new Catalogue().addTo(ec2);
    new Tagging().addTo(ec2);
    states.addTo(ec2);
    new Instances(new InstanceLaunch(quotas), states, machines).addTo(ec2);

    new LaunchTemplates().addTo(ec2);
    activities = new ScalingActivities(new InstanceLaunch(quotas), states, later);
    nodes = new EksNodes(scaling, activities, later);
    states.onChange((call, instance) -> {
      activities.instanceChanged(call, instance);
      nodes.instanceChanged(call, instance);
    });
    new ScalingGroups(activities).addTo(scaling);

    loadBalancers.addTo(balancing);
    new TargetGroups(quotas).addTo(balancing);
    new Listeners(addresses).addTo(balancing);
    new Targets(machines).addTo(balancing);
    new Attributes().addTo(balancing);
    new ClassicLoadBalancers(quotas, addresses, machines).addTo(classic);

    new Secrets().addTo(secrets);
    new ParameterStore().addTo(parameters);
    new Buckets().addTo(storage);
    new SecurityTokens().addTo(tokens);
    new Iam(faults).addTo(iam);
    EksHosting hosting = new EksHosting(world, registry);
    updates = new EksUpdates(later, settings, nodes::updated);
    updates.addTo(eks);
    clusters = new EksClusters(quotas, later, settings, addresses, hosting);
    clusters.addTo(eks);
    new EksSettings(updates).addTo(eks);
    new EksAddons(updates).addTo(eks);
    new EksIdentityProviders(updates).addTo(eks);
    new EksAccessEntries().addTo(eks);
    new EksPodIdentities().addTo(eks);
    new EksNodeGroups(updates, nodes).addTo(eks);
    profiles = new EksFargateProfiles(later, settings);
    profiles.addTo(eks);
    api = new AwsApi(world, faults, scheduler, this::actions);
  }

  private Actions actions(String service) {
    return switch (service) {
      case "ec2" -> ec2;
      case "elasticloadbalancing" -> balancing;
      case ClassicLoadBalancers.SERVICE -> classic;
      case "autoscaling" -> scaling;
      case "secretsmanager" -> secrets;
      case "ssm" -> parameters;
      case "s3" -> storage;
      case "sts" -> tokens;
      case "eks" -> eks;
      case "iam" -> iam;
      case "servicequotas" -> serviceQuotas;
      case "freetier" -> freeTier;
      default ->
          throw new AwsError(
              "InvalidAction", "The service " + service + " is not part of the simulated cloud");
    };
  }

  @Override
  public AwsApi api() {
    return api;
  }

  @Override
  public Endpoints endpoints() {
    return endpoints;
  }

  @Override
  public void resume() {
    clusters.resume(world);
    updates.resume(world);
    nodes.resume(world);
    profiles.resume(world);
    natGateways.resume(world);
    loadBalancers.resume(world);
    states.resume(world);
    activities.resume(world);
  }
}

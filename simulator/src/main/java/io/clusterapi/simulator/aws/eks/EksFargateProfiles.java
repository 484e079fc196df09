package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsSettings;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.util.UUID;
import java.util.stream.Stream;

/** Fargate profiles. They start no Pods here. */
public final class EksFargateProfiles {
  private static final ResourceType TYPE = ResourceType.EKS_FARGATE_PROFILE;

  private final Later later;
  private final AwsSettings settings;

  public EksFargateProfiles(Later later, AwsSettings settings) {
    this.later = later;
    this.settings = settings;
  }

  public void addTo(Actions actions) {
    actions
        .write(
            "CreateFargateProfile",
            call ->
                answer(
                    EksClusters.findRepeated(call, TYPE, id(call)).orElseGet(() -> create(call))))
        .read("DescribeFargateProfile", call -> answer(call.require(TYPE, id(call))))
        .write("DeleteFargateProfile", this::delete);
  }

  private static String id(Call call) {
    return EksClusters.require(call).id() + "/" + call.json().path("fargateProfileName").asText();
  }

  private static ObjectNode answer(Resource profile) {
    return object("fargateProfile", profile.shown());
  }

  private Resource create(Call call) {
    Resource cluster = EksClusters.requireRunning(call);
    requireOthersAtRest(call);
    JsonNode request = call.json();
    if (!Iam.isRole(call, request.path("podExecutionRoleArn").asText())) {
      throw EksProtocol.invalid("Misconfigured PodExecutionRole Trust Policy");
    }
    if (request.path("selectors").isEmpty()
        || items(request.path("selectors"))
            .anyMatch(selector -> selector.path("namespace").asText().isEmpty())) {
      throw EksProtocol.invalid("A Fargate profile needs selectors, each with a namespace");
    }
    String vpc = cluster.shown().at("/resourcesVpcConfig/vpcId").asText();
    items(request.path("subnets")).forEach(subnet -> requirePrivate(call, subnet.asText(), vpc));
    ObjectNode shown =
        object(
            "fargateProfileArn",
            EksClusters.arn(call, "fargateprofile/" + id(call) + "/" + UUID.randomUUID()),
            "status",
            "CREATING");
    Stream.of("clusterName", "fargateProfileName", "podExecutionRoleArn", "subnets", "selectors")
        .filter(request::has)
        .forEach(field -> shown.set(field, request.get(field)));
    Resource profile = EksClusters.createTagged(call, TYPE, id(call), shown);
    later.after(call, settings.loadBalancerDelay(), next -> finish(next, profile.id()));
    return profile;
  }

  private static void requirePrivate(Call call, String subnet, String vpc) {
    if (call.find(ResourceType.SUBNET, subnet)
        .filter(found -> found.text("vpcId").equals(vpc))
        .isEmpty()) {
      throw EksProtocol.invalid("Subnet " + subnet + " must belong to the VPC of the cluster");
    }
    if (call.mentioning(ResourceType.ROUTE_TABLE, subnet, _ -> true).stream()
        .flatMap(table -> items(table.shown().path("routeSet")))
        .anyMatch(route -> route.path("gatewayId").asText().startsWith("igw-"))) {
      throw EksProtocol.invalid(
          "Subnet " + subnet + " provided in Fargate Profile is not a private subnet");
    }
  }

  /** A cluster creates or deletes one profile at a time. */
  private static void requireOthersAtRest(Call call) {
    for (Resource other : EksClusters.children(call, TYPE, EksClusters.require(call).id())) {
      if (!other.text("status").equals("ACTIVE")) {
        throw EksProtocol.inUse(
            "Fargate Profile %s is in status %s"
                .formatted(other.text("fargateProfileName"), other.text("status")));
      }
    }
  }

  private ObjectNode delete(Call call) {
    Resource profile = call.require(TYPE, id(call));
    requireOthersAtRest(call);
    later.after(call, settings.loadBalancerDelay(), next -> finish(next, profile.id()));
    return answer(call.transaction().put(profile.with(shown -> shown.put("status", "DELETING"))));
  }

  private static void finish(Call call, String id) {
    call.find(TYPE, id)
        .ifPresent(profile -> {
          if (profile.text("status").equals("DELETING")) {
            Records.delete(call, TYPE, profile);
          } else {
            call.transaction().put(profile.with(shown -> shown.put("status", "ACTIVE")));
          }
        });
  }

  public void resume(World world) {
    world
        .everywhere(Call.CLOUD, TYPE.type())
        .forEach(profile ->
            later.resume(
                profile.key(), settings.loadBalancerDelay(), call -> finish(call, profile.id())));
  }
}

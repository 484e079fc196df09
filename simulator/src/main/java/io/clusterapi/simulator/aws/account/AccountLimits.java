package io.clusterapi.simulator.aws.account;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Quotas;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.cloud.Strictness.Trait;
import java.util.List;
import java.util.Set;

/** Tells a caller its quotas and its rights. */
public record AccountLimits(Quotas quotas, Faults faults) {
  /** Actions of the provider that no policy for nodes has. */
  private static final Set<String> ONLY_OF_PROVIDER =
      Set.of(
          "ec2:RunInstances",
          "ec2:TerminateInstances",
          "ec2:DeleteVpc",
          "eks:DeleteCluster",
          "eks:CreateAccessEntry");

  public void addTo(Actions ec2, Actions iam, Actions serviceQuotas, Actions freeTier) {
    freeTier.read("GetAccountPlanState", this::plan);
    serviceQuotas.read("GetServiceQuota", this::quota);
    ec2.read("DescribeAccountAttributes", _ -> attributes());
    iam.read("SimulatePrincipalPolicy", this::simulate);
  }

  private ObjectNode plan(Call call) {
    String type = faults.strictness().has(Trait.FREE_PLAN) ? "FREE" : "PAID";
    return object(
        "accountId", call.account(), "accountPlanType", type, "accountPlanStatus", "ACTIVE");
  }

  private ObjectNode attributes() {
    String limit = Integer.toString(quotas.limit(ResourceType.ELASTIC_IP));
    return object(
        "accountAttributeSet",
        array(
            object(
                "attributeName",
                "vpc-max-elastic-ips",
                "attributeValueSet",
                array(object("attributeValue", limit)))));
  }

  /** A quota fault names a quota of vCPUs by its code. Launches do not heed it. */
  private ObjectNode quota(Call call) {
    String service = call.json().path("ServiceCode").asText();
    String code = call.json().path("QuotaCode").asText();
    int limit =
        switch (service + "/" + code) {
          case "vpc/L-F678F1CE" -> quotas.limit(ResourceType.VPC);
          case "ec2/L-1216C47A", "ec2/L-34B43A08", "ec2/L-DB2E81BA", "ec2/L-3819A6DF" ->
              faults.quota(code).orElse(Integer.MAX_VALUE);
          default ->
              throw new AwsError("NoSuchResourceException", "The specified quota does not exist.");
        };
    return object(
        "Quota", object("ServiceCode", service, "QuotaCode", code).put("Value", (double) limit));
  }

  private ObjectNode simulate(Call call) {
    String principal = call.parameters().require("PolicySourceArn");
    String resource = call.parameters().get("ResourceArns.member.1", "*");
    if (!principal.matches("arn:[^:]+:iam::\\d+:(user|group|role)/.+")) {
      throw new AwsError("InvalidInput", "Invalid Entity Arn");
    }
    List<ObjectNode> results =
        call.parameters().list("ActionNames.member").stream()
            .map(action ->
                object(
                    "EvalActionName",
                    action,
                    "EvalResourceName",
                    resource,
                    "EvalDecision",
                    allows(principal, action, resource) ? "allowed" : "implicitDeny"))
            .toList();
    return object("EvaluationResults", arrayOf(results), "IsTruncated", false);
  }

  private boolean allows(String principal, String action, String resource) {
    Strictness account = faults.strictness();
    return account.allowsOn(action, resource)
        && !(ONLY_OF_PROVIDER.contains(action) && Iam.isLimitedToNodes(principal, account));
  }
}

package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** The Machines to check, the signs of an unhealthy Machine, and its remediation. */
public class MachineHealthCheckSpec {
  @JsonPropertyDescription("Name of the Cluster that this object belongs to. Immutable.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Labels of the Machines to check; must not be empty.")
  @Required
  public LabelSelector selector;

  @JsonPropertyDescription(
      "Further checks that make a Machine unhealthy. A Machine without its Node, or with the"
          + " annotation cluster.x-k8s.io/remediate-machine, is always unhealthy.")
  public Checks checks;

  @JsonPropertyDescription("When unhealthy Machines are replaced, and by which controller.")
  public Remediation remediation;

  @MinProperties(1)
  public static class Checks {
    @JsonPropertyDescription(
        "A Machine is unhealthy if it has no Node after this many seconds, counted from the moment"
            + " when it could have joined. At least 30; 0 disables the check. Default 600.")
    @Min(0)
    public Integer nodeStartupTimeoutSeconds;

    @JsonPropertyDescription(
        "Conditions of the Node; each of them alone makes the Machine unhealthy.")
    @Size(min = 1, max = 100)
    public List<UnhealthyNodeCondition> unhealthyNodeConditions;

    @JsonPropertyDescription("Conditions of the Machine; each of them alone makes it unhealthy.")
    @Size(min = 1, max = 100)
    public List<UnhealthyMachineCondition> unhealthyMachineConditions;

    @JsonPropertyDescription("CEL expressions; each of them alone makes the Machine unhealthy.")
    @Size(min = 1, max = 10)
    public List<UnhealthyExpression> unhealthyExpressions;
  }

  public static class UnhealthyExpression {
    @JsonPropertyDescription(
        "CEL expression that is true for an unhealthy Machine. The variables machine and node have"
            + " the methods has_condition(type, status[, reason]) and has_condition_since(type,"
            + " status[, reason], duration). Without a Node, an expression that uses node is false.")
    @Required
    @Size(min = 1, max = 1024)
    public String expression;

    @JsonPropertyDescription("Shown in the Machine's condition HealthCheckSucceeded.")
    @Required
    @Size(min = 1, max = 256)
    public String message;
  }

  public static class UnhealthyNodeCondition {
    @JsonPropertyDescription("Type of the condition, such as Ready.")
    @Required
    @Size(min = 1)
    public String type;

    @JsonPropertyDescription("The status that is unhealthy: True, False or Unknown.")
    @Required
    @Size(min = 1)
    public String status;

    @JsonPropertyDescription("How many seconds the condition may keep that status.")
    @Required
    @Min(0)
    public Integer timeoutSeconds;
  }

  public static class UnhealthyMachineCondition {
    @JsonPropertyDescription(
        "Type of the condition. Ready, Available, HealthCheckSucceeded, OwnerRemediated and"
            + " ExternallyRemediated are not allowed, since they depend on this check.")
    @Required
    @Size(min = 1, max = 316)
    @Pattern(
        "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
    public String type;

    @JsonPropertyDescription("The status that is unhealthy.")
    @Required
    @OneOf({"True", "False", "Unknown"})
    public String status;

    @JsonPropertyDescription("How many seconds the condition may keep that status.")
    @Required
    @Min(0)
    public Integer timeoutSeconds;
  }

  @MinProperties(1)
  public static class Remediation {
    @JsonPropertyDescription(
        "Unhealthy Machines are replaced only if their number meets this condition. Default"
            + " always.")
    public TriggerIf triggerIf;

    @JsonPropertyDescription(
        "Template of a remediation request. An external controller then remediates the Machine"
            + " instead of its owner.")
    public TemplateRef templateRef;
  }

  @MinProperties(1)
  public static class TriggerIf {
    @JsonPropertyDescription(
        "Machines are replaced only while at most this many are unhealthy; a number, or a"
            + " percentage of the checked Machines. Default 100%.")
    public IntOrString unhealthyLessThanOrEqualTo;

    @JsonPropertyDescription(
        "Machines are replaced only while the number of unhealthy ones is in this range, such as"
            + " [3-5]. Overrides unhealthyLessThanOrEqualTo.")
    @Size(min = 1, max = 32)
    @Pattern("^\\[[0-9]+-[0-9]+\\]$")
    public String unhealthyInRange;
  }

  public static class TemplateRef {
    @JsonPropertyDescription("Kind of the template.")
    @Required
    @Size(min = 1, max = 63)
    @Pattern("^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$")
    public String kind;

    @JsonPropertyDescription("Name of the template.")
    @Required
    @Size(min = 1, max = 253)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
    public String name;

    @JsonPropertyDescription("API version of the template, as group/version.")
    @Required
    @Size(min = 1, max = 317)
    @Pattern(
        "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$")
    public String apiVersion;
  }
}

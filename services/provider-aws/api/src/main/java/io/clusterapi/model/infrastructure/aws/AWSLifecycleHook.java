package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A lifecycle hook of an Auto Scaling group. */
public class AWSLifecycleHook {
  @JsonPropertyDescription("Name of the hook.")
  @Required
  @Size(max = 255)
  @Pattern("^[A-Za-z0-9_/-]+$")
  public String name;

  @JsonPropertyDescription("Whether the hook pauses launching or terminating instances.")
  @Required
  @OneOf({"autoscaling:EC2_INSTANCE_LAUNCHING", "autoscaling:EC2_INSTANCE_TERMINATING"})
  public String lifecycleTransition;

  @JsonPropertyDescription(
      "How long an instance waits for the hook to complete, 30s to 2h. Default 1h.")
  @Size(min = 1)
  @Format("duration")
  public String heartbeatTimeout;

  @JsonPropertyDescription("The result if the hook times out. Default ABANDON.")
  @OneOf({"CONTINUE", "ABANDON"})
  public String defaultResult;

  @JsonPropertyDescription("The SQS queue or SNS topic that AWS notifies.")
  @Size(max = 255)
  public String notificationTargetARN;

  @JsonPropertyDescription("The IAM role that AWS uses to notify the target.")
  @Size(max = 255)
  public String roleARN;

  @JsonPropertyDescription("Text that AWS adds to each notification.")
  @Size(max = 4000)
  public String notificationMetadata;
}

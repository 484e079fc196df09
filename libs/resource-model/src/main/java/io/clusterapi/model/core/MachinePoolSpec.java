package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Number and template of a MachinePool's instances. */
public class MachinePoolSpec {
  /** One record lists all instances of a pool, and must fit into a Kafka message. */
  public static final int MAX_REPLICAS = 1_000;

  @JsonPropertyDescription("Name of the Cluster that this object belongs to. Immutable.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Desired number of Machines. Default 1.")
  public Integer replicas;

  @JsonPropertyDescription(
      "Template of the Machines. It references one infrastructure pool and one bootstrap"
          + " configuration, not templates.")
  @Required
  public MachineTemplateSpec template;

  @JsonPropertyDescription("The providerIDs of the instances. The controller writes them.")
  @Size(max = 10000)
  public List<String> providerIDList;

  @JsonPropertyDescription("Failure domains for the instances.")
  @Size(max = 100)
  public List<String> failureDomains;
}

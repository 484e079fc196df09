package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The container of one Machine. */
public class DevMachineSpec {
  @JsonPropertyDescription("Identifier of the container, docker:////NAME; set by the provider.")
  @Size(min = 1, max = 512)
  public String providerID;

  @JsonPropertyDescription("What runs the machine.")
  @Required
  public Backend backend;

  public static class Backend {
    @JsonPropertyDescription("The machine is a container of Docker or Podman.")
    public Docker docker;

    @JsonPropertyDescription("The machine is imitated in memory; not supported.")
    public InMemory inMemory;
  }

  public static class Docker {
    @JsonPropertyDescription(
        "Image of the container; the node image of the Machine's version when absent.")
    public String customImage;

    @JsonPropertyDescription("Images to copy from the engine into the node; not supported.")
    public List<String> preLoadImages;

    @JsonPropertyDescription(
        "Paths of the engine's host to mount. The operator has to allow each path.")
    @Size(max = 100)
    public List<Mount> extraMounts;

    @JsonPropertyDescription("Longest time for the bootstrap, such as 5m; not supported.")
    @Format("duration")
    public String bootstrapTimeout;
  }

  public static class Mount {
    @JsonPropertyDescription("Path in the container.")
    public String containerPath;

    @JsonPropertyDescription("Path on the engine's host.")
    public String hostPath;

    @JsonPropertyDescription("Whether the container may only read it.")
    public Boolean readOnly;
  }

  public static class InMemory {
    @JsonPropertyDescription("The imitated virtual machine.")
    public Imitation vm;

    @JsonPropertyDescription("The imitated Node.")
    public Imitation node;

    @JsonPropertyDescription("The imitated API server.")
    public Imitation apiServer;

    @JsonPropertyDescription("The imitated etcd member.")
    public Imitation etcd;
  }

  public static class Imitation {
    @JsonPropertyDescription("How long it takes to start.")
    public Provisioning provisioning;
  }

  public static class Provisioning {
    @JsonPropertyDescription("Time until it has started, such as 30s.")
    @Required
    @Format("duration")
    public String startupDuration;

    @JsonPropertyDescription("Share of that time that is added at random, such as 0.2.")
    public String startupJitter;
  }
}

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

  @JsonPropertyDescription("Backend that runs the machine.")
  @Required
  public Backend backend;

  public static class Backend {
    @JsonPropertyDescription("The machine is a container of Docker or Podman.")
    public Docker docker;

    @JsonPropertyDescription("The machine is simulated in memory; not supported.")
    public InMemory inMemory;
  }

  public static class Docker {
    @JsonPropertyDescription(
        "Image of the container; the node image of the Machine's version when absent.")
    public String customImage;

    @JsonPropertyDescription("Images to copy from the engine into the node; not supported.")
    public List<String> preLoadImages;

    @JsonPropertyDescription(
        "Paths to mount from the container engine's host. The operator has to allow each path.")
    @Size(max = 100)
    public List<Mount> extraMounts;

    @JsonPropertyDescription("Timeout for the bootstrap, such as 5m; not supported.")
    @Format("duration")
    public String bootstrapTimeout;
  }

  public static class Mount {
    @JsonPropertyDescription("Path in the container.")
    public String containerPath;

    @JsonPropertyDescription("Path on the container engine's host.")
    public String hostPath;

    @JsonPropertyDescription("Whether the mount is read-only.")
    public Boolean readOnly;
  }

  public static class InMemory {
    @JsonPropertyDescription("The simulated virtual machine.")
    public Imitation vm;

    @JsonPropertyDescription("The simulated Node.")
    public Imitation node;

    @JsonPropertyDescription("The simulated API server.")
    public Imitation apiServer;

    @JsonPropertyDescription("The simulated etcd member.")
    public Imitation etcd;
  }

  public static class Imitation {
    @JsonPropertyDescription("Simulated startup time of the component.")
    public Provisioning provisioning;
  }

  public static class Provisioning {
    @JsonPropertyDescription("Duration of the startup, such as 30s.")
    @Required
    @Format("duration")
    public String startupDuration;

    @JsonPropertyDescription("Fraction of startupDuration that is added at random, such as 0.2.")
    public String startupJitter;
  }
}

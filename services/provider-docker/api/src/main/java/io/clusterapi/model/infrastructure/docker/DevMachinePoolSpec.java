package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The containers of one MachinePool. */
public class DevMachinePoolSpec {
  @JsonPropertyDescription("Identifier of the pool. The provider writes it.")
  @Size(min = 1, max = 512)
  public String providerID;

  @JsonPropertyDescription("The providerIDs of the containers. The provider writes them.")
  @Size(max = 10000)
  public List<String> providerIDList;

  @JsonPropertyDescription("Backend that runs the instances. A change replaces them.")
  public Backend backend;

  public static class Backend {
    @JsonPropertyDescription("Each instance is a container of Docker or Podman.")
    public Docker docker;
  }

  public static class Docker {
    @JsonPropertyDescription(
        "Image of the containers; the node image of the MachinePool's version when absent.")
    public String customImage;

    @JsonPropertyDescription("Images to copy from the engine into the nodes; not supported.")
    public List<String> preLoadImages;

    @JsonPropertyDescription(
        "Paths to mount from the container engine's host. The operator has to allow each path.")
    @Size(max = 100)
    public List<DevMachineSpec.Mount> extraMounts;
  }
}

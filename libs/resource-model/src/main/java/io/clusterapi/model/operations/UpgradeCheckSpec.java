package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The upgrade to check. The check runs once for each change of these fields. */
public class UpgradeCheckSpec {
  @JsonPropertyDescription("Name of the Cluster, in this namespace. It cannot be changed.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription(
      "Target Kubernetes version for the whole cluster. Default: the versions in the current"
          + " specs.")
  @Size(min = 1, max = 253)
  public String version;

  @JsonPropertyDescription("Intermediate versions of the upgrade, whose images are also checked.")
  @Size(max = 10)
  public List<String> via;

  @JsonPropertyDescription("Machine images that will replace those in the templates.")
  @Size(max = 500)
  public List<Image> images;

  @JsonPropertyDescription("Any text. Change it to run the check again.")
  @Size(min = 1, max = 253)
  public String run;

  /** The image of one group of machines at one version. */
  public static class Image {
    @JsonPropertyDescription("Name of the control plane, MachineDeployment or MachinePool.")
    @Required
    @Size(min = 1, max = 253)
    public String group;

    @JsonPropertyDescription("The version that this image is for: spec.version or one of spec.via.")
    @Required
    @Size(min = 1, max = 253)
    public String version;

    @JsonPropertyDescription("The image, in the form that the machine template uses.")
    @Required
    @Size(min = 1, max = 1024)
    public String image;
  }
}

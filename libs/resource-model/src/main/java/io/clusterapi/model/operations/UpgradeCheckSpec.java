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

  @JsonPropertyDescription("The version for the whole cluster. Default: the declared versions.")
  @Size(min = 1, max = 253)
  public String version;

  @JsonPropertyDescription("Versions on the way to version, whose images are checked too.")
  @Size(max = 10)
  public List<String> via;

  @JsonPropertyDescription("The images that will replace those which templates name.")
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

    @JsonPropertyDescription("The version of the check, or one of via.")
    @Required
    @Size(min = 1, max = 253)
    public String version;

    @JsonPropertyDescription("The image, as the template would name it.")
    @Required
    @Size(min = 1, max = 1024)
    public String image;
  }
}

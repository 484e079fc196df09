package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** Upstream's options for Helm. */
public class HelmOptions {

  @JsonPropertyDescription("The release is ready only when its workloads are.")
  public Boolean wait;

  @JsonPropertyDescription("With wait, the release's Jobs must also be complete.")
  public Boolean waitForJobs;

  @JsonPropertyDescription("Time for hooks and for waiting, from 1s to 1h. Default 10m.")
  @Size(max = 63)
  @Format("duration")
  public String timeout;

  @JsonPropertyDescription("Helm takes a failed installation or upgrade back. It implies wait.")
  public Boolean atomic;

  @JsonPropertyDescription("Leaves out the chart's folder crds.")
  public Boolean skipCRDs;

  @JsonPropertyDescription("Helm does not check the objects against the cluster's schemas.")
  public Boolean disableOpenAPIValidation;

  @JsonPropertyDescription("Not supported: true is refused.")
  public Boolean disableHooks;

  @JsonPropertyDescription("Not supported: true is refused.")
  public Boolean dependencyUpdate;

  @JsonPropertyDescription("Not supported: true is refused.")
  public Boolean takeOwnership;

  @JsonPropertyDescription("Has no effect: downloaded charts are always kept for some minutes.")
  public Boolean enableClientCache;

  @JsonPropertyDescription(
      "Upstream's name for the notes of subcharts. Not supported: true is refused.")
  public Boolean options;

  @JsonPropertyDescription("Options for an installation.")
  public Install install;

  @JsonPropertyDescription("Options for an upgrade.")
  public Upgrade upgrade;

  @JsonPropertyDescription("Options for an uninstall.")
  public Uninstall uninstall;

  public static class Install {

    @JsonPropertyDescription("Creates the release's namespace. Default true.")
    public Boolean createNamespace;

    @JsonPropertyDescription("Not supported: true is refused.")
    public Boolean includeCRDs;
  }

  public static class Upgrade {

    @JsonPropertyDescription("Replaces objects instead of patching them.")
    public Boolean force;

    @JsonPropertyDescription("Drops the values of the last revision, as is the default.")
    public Boolean resetValues;

    @JsonPropertyDescription("Merges the values into those of the last revision.")
    public Boolean reuseValues;

    @JsonPropertyDescription("Like reuseValues, with the defaults of the new chart.")
    public Boolean resetThenReuseValues;

    @JsonPropertyDescription("Not supported: true is refused.")
    public Boolean recreate;

    @JsonPropertyDescription("Revisions that are kept; 0 keeps all. Default 10.")
    @Min(0)
    public Integer maxHistory;

    @JsonPropertyDescription("Deletes the new objects of a failed upgrade.")
    public Boolean cleanupOnFail;
  }

  public static class Uninstall {

    @JsonPropertyDescription("Keeps the revisions until the next installation.")
    public Boolean keepHistory;

    @JsonPropertyDescription("Not supported: any text is refused.")
    @Size(max = 1024)
    public String description;
  }
}

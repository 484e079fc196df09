package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** Upstream's options for Helm. */
public class HelmOptions {

  @JsonPropertyDescription("Whether the release counts as ready only when its workloads are ready.")
  public Boolean wait;

  @JsonPropertyDescription("With wait, the release's Jobs must also be complete.")
  public Boolean waitForJobs;

  @JsonPropertyDescription("Timeout for hooks and for waiting, from 1s to 1h. Default 10m.")
  @Size(max = 63)
  @Format("duration")
  public String timeout;

  @JsonPropertyDescription("Rolls back a failed installation or upgrade. Implies wait.")
  public Boolean atomic;

  @JsonPropertyDescription("Skips the CRDs in the chart's crds directory.")
  public Boolean skipCRDs;

  @JsonPropertyDescription("Helm does not check the objects against the cluster's schemas.")
  public Boolean disableOpenAPIValidation;

  @JsonPropertyDescription("Not supported: true is rejected.")
  public Boolean disableHooks;

  @JsonPropertyDescription("Not supported: true is rejected.")
  public Boolean dependencyUpdate;

  @JsonPropertyDescription("Not supported: true is rejected.")
  public Boolean takeOwnership;

  @JsonPropertyDescription("Has no effect: downloaded charts are always cached for a few minutes.")
  public Boolean enableClientCache;

  @JsonPropertyDescription(
      "Upstream's option for rendering the notes of subcharts. Not supported: true is rejected.")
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

    @JsonPropertyDescription("Not supported: true is rejected.")
    public Boolean includeCRDs;
  }

  public static class Upgrade {

    @JsonPropertyDescription("Replaces objects instead of patching them.")
    public Boolean force;

    @JsonPropertyDescription(
        "Discards the values of the last revision, which is also the default behavior.")
    public Boolean resetValues;

    @JsonPropertyDescription("Merges the values into those of the last revision.")
    public Boolean reuseValues;

    @JsonPropertyDescription("Like reuseValues, with the defaults of the new chart.")
    public Boolean resetThenReuseValues;

    @JsonPropertyDescription("Not supported: true is rejected.")
    public Boolean recreate;

    @JsonPropertyDescription("Number of release revisions to keep; 0 keeps all. Default 10.")
    @Min(0)
    public Integer maxHistory;

    @JsonPropertyDescription("Deletes the new objects of a failed upgrade.")
    public Boolean cleanupOnFail;
  }

  public static class Uninstall {

    @JsonPropertyDescription(
        "Keeps the release history after an uninstall, until the next installation.")
    public Boolean keepHistory;

    @JsonPropertyDescription("Not supported: any value is rejected.")
    @Size(max = 1024)
    public String description;
  }
}

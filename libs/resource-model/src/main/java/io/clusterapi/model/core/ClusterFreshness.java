package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.Groups;
import io.clusterapi.model.schema.Format;

/** How old a cluster's version, Machines and images are. An absent field is unknown (ADR 0105). */
public class ClusterFreshness {
  /** On machine-svc's summary of a cluster: the creation time, a space and the name. */
  public static final String OLDEST_MACHINE = Groups.OPERATIONS + "/oldest-machine";

  @JsonPropertyDescription("Lowest Kubernetes version of the control plane and the workers.")
  public String version;

  @JsonPropertyDescription(
      "The managed service whose support calendar applies. Absent for Kubernetes'"
          + " own calendar.")
  public String service;

  @JsonPropertyDescription("When the support of that version ends. Absent if it is unknown.")
  @Format("date-time")
  public String endOfLife;

  @JsonPropertyDescription("The Machine that was created first, to within an hour.")
  public Dated oldestMachine;

  @JsonPropertyDescription("The oldest image in use. Absent unless all their ages are known.")
  public Dated oldestImage;

  @JsonPropertyDescription(
      "Whether the images exist that new Machines would boot. Absent if it is unknown.")
  public Boolean imagesExist;

  @JsonPropertyDescription("Why an image is missing or unknown, and what to do.")
  public String imageMessage;

  public static class Dated {
    @JsonPropertyDescription("Name of the Machine or image.")
    public String name;

    @JsonPropertyDescription("When it was created.")
    @Format("date-time")
    public String createdAt;

    public static Dated of(String name, String createdAt) {
      Dated dated = new Dated();
      dated.name = name;
      dated.createdAt = createdAt;
      return dated;
    }
  }
}

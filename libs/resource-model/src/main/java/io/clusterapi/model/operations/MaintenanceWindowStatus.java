package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;

/** The state of this object's calendar. Other objects may select the same Clusters. */
public class MaintenanceWindowStatus extends SafeguardStatus {
  @JsonPropertyDescription("Whether it lets a replacement begin.")
  public Boolean open;

  @JsonPropertyDescription("When it opens next. Absent if it stays open.")
  @Format("date-time")
  public String opensAt;

  @JsonPropertyDescription("When it closes next. Absent if it stays open.")
  @Format("date-time")
  public String closesAt;
}

package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;

/** The state of this object's calendar. Other objects may select the same Clusters. */
public class MaintenanceWindowStatus extends SafeguardStatus {
  @JsonPropertyDescription("Whether the window currently allows a Machine replacement to start.")
  public Boolean open;

  @JsonPropertyDescription("When the window opens next. Absent if it stays open.")
  @Format("date-time")
  public String opensAt;

  @JsonPropertyDescription("When the window closes next. Absent if it stays open.")
  @Format("date-time")
  public String closesAt;
}

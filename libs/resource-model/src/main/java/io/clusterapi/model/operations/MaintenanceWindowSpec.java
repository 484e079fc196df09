package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** Which Clusters may replace Machines at which times. */
public class MaintenanceWindowSpec {
  @JsonPropertyDescription("Selects Clusters of this namespace. An empty selector selects all.")
  @Required
  public LabelSelector clusterSelector;

  @JsonPropertyDescription("Time zone of the windows, such as Europe/Berlin. Default UTC.")
  @Size(min = 1, max = 63)
  public String timeZone;

  @JsonPropertyDescription(
      "Weekly periods in which Machine replacements may start. If empty, only the exclusions"
          + " apply.")
  @Size(max = 32)
  public List<Window> windows;

  @JsonPropertyDescription(
      "Freezes: periods in which no Machine replacement may start. They override every window of a"
          + " selected Cluster.")
  @Size(max = 100)
  public List<Exclusion> exclusions;

  public static class Window {
    @JsonPropertyDescription("Days on which the window opens. Default: every day.")
    @Size(min = 1, max = 7)
    public List<@OneOf({"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"}) String> days;

    @JsonPropertyDescription("Local time at which the window opens, such as 02:00.")
    @Required
    @Size(min = 1, max = 8)
    public String start;

    @JsonPropertyDescription("How long the window stays open, in elapsed time, from 1m to 7d.")
    @Required
    @Size(min = 1, max = 63)
    public String duration;
  }

  public static class Exclusion {
    @JsonPropertyDescription("Start of the freeze, such as 2027-12-20T00:00:00+01:00.")
    @Required
    @Format("date-time")
    public String from;

    @JsonPropertyDescription("End of the freeze.")
    @Required
    @Format("date-time")
    public String to;
  }
}

package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.release.HelmRecords;
import io.clusterapi.workload.release.HelmRecords.Revision;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Changes the releases of one chart in one cluster. It reads Helm's records first, so it may be
 * repeated after any interruption.
 *
 * @param kubeconfig as {@code ProgramKubeconfig} has written it
 */
public record ReleaseChange(
    ChartInputs inputs,
    Repositories repositories,
    HelmProcess helm,
    WorkloadConnection workload,
    String kubeconfig) {
  private static final int KEPT_REVISIONS = 10;

  /** Returns the deployed revision, or 0 after an uninstall. */
  public int run(String cluster, HelmWork.Change change) {
    HelmWork.Render render = change.render();
    boolean keepHistory = inputs.options().at("/uninstall/keepHistory").asBoolean();
    if (render == null) {
      change.obsolete().forEach(place -> uninstall(place, keepHistory));
      return 0;
    }
    ChartValues values = inputs.readValues(cluster, render.kubernetes());
    if (!inputs.digest(render.salt(), render.version(), values).equals(change.digest())) {
      throw ChartFailure.of(
          AddonReason.HelmReleasePending, "The values have changed since they were rendered");
    }
    if (!change.obsolete().isEmpty()) {
      // The old release stays if its successor's chart cannot be had.
      repositories.fetch(inputs.source(repositories), render.version());
      change.obsolete().forEach(place -> uninstall(place, keepHistory));
    }
    String description = "Cluster API " + change.digest();
    HelmRecords records = recordsOf(inputs.place());
    return records
        .findLast()
        .filter(
            last ->
                last.isDeployed()
                    && (inputs.isOnce() || records.readDescription(last).equals(description)))
        .orElseGet(
            () ->
                deploy(
                    repositories.fetch(inputs.source(repositories), render.version()),
                    values,
                    description))
        .number();
  }

  private HelmRecords recordsOf(Place place) {
    return workload.helmRecords(place.namespace(), place.name());
  }

  private Revision deploy(byte[] archive, ChartValues values, String description) {
    Place place = inputs.place();
    HelmRecords records = recordsOf(place);
    Optional<Revision> last = records.findLast();
    last.filter(revision -> revision.status().startsWith("pending")).ifPresent(records::markFailed);
    if (last.filter(revision -> revision.status().startsWith("uninstall")).isPresent()) {
      uninstall(place, false);
      last = Optional.empty();
    }
    String verb = last.isEmpty() ? "install" : "upgrade";
    Properties call = chooseOptions(verb);
    call.setProperty("description", description);
    call.setProperty("values", Integer.toString(values.files().size()));
    Map<String, byte[]> files = new HashMap<>(Map.of(HelmMain.CHART, archive));
    for (int i = 0; i < values.files().size(); i++) {
      files.put(HelmMain.VALUES + i, values.files().get(i).getBytes(UTF_8));
    }
    int kept = inputs.options().at("/upgrade/maxHistory").asInt(KEPT_REVISIONS);
    Optional<String> complaint;
    try {
      complaint = call(verb, place, call, files);
    } finally {
      if (kept > 0) {
        records.prune(kept);
      }
    }
    return records
        .findLast()
        .filter(revision -> complaint.isEmpty() && revision.isDeployed())
        .orElseThrow(
            () ->
                ChartFailure.of(
                    AddonReason.HelmInstallOrUpgradeFailed,
                    "Helm cannot %s release %s: %s"
                        .formatted(
                            verb,
                            place,
                            complaint
                                .map(text -> inputs.quote(text, values))
                                .orElse("another client has changed it"))));
  }

  private Properties chooseOptions(String verb) {
    JsonNode options = inputs.options();
    Properties call = new Properties();
    Stream.concat(options.propertyStream(), options.path(verb).propertyStream())
        .filter(option -> option.getValue().booleanValue())
        .forEach(option -> call.setProperty(option.getKey(), ""));
    if (options.at("/install/createNamespace").asBoolean(true)) {
      call.setProperty("createNamespace", "");
    }
    // Otherwise Helm keeps the old values when the new values are empty.
    if (!call.containsKey("reuseValues") && !call.containsKey("resetThenReuseValues")) {
      call.setProperty("resetValues", "");
    }
    return call;
  }

  private void uninstall(Place place, boolean keepHistory) {
    HelmRecords records = recordsOf(place);
    Optional<Revision> last =
        records
            .findLast()
            .filter(revision -> !(keepHistory && revision.status().equals("uninstalled")));
    if (last.isEmpty()) {
      return;
    }
    ChartValues values = new ChartValues();
    values.add("release " + place, records.readValues(last.get()));
    Properties call = new Properties();
    if (keepHistory) {
      call.setProperty("keepHistory", "");
    }
    Optional<String> complaint = call("uninstall", place, call, new HashMap<>());
    if (complaint.isPresent()) {
      throw ChartFailure.of(
          AddonReason.HelmReleaseDeletionFailed,
          "Helm cannot uninstall release %s: %s"
              .formatted(place, inputs.quote(complaint.get(), values)));
    }
  }

  private Optional<String> call(
      String verb, Place place, Properties call, Map<String, byte[]> files) {
    int seconds = Durations.parse(inputs.options().path("timeout").asText()).orElseThrow();
    call.putAll(
        Map.of(
            "verb",
            verb,
            "name",
            place.name(),
            "namespace",
            place.namespace(),
            "seconds",
            Integer.toString(seconds)));
    files.put(HelmMain.KUBECONFIG, kubeconfig.getBytes(UTF_8));
    return helm.run(call, files, Duration.ofSeconds(seconds));
  }
}

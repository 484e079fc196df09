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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Changes the releases of one chart in one cluster. It reads Helm's records first, so it may be
 * repeated after any interruption.
 *
 * @param kubeconfig as {@code ProgramKubeconfig} has written it
 * @param beforeWait is called before Helm may wait for Pods, and throws if no process is free for
 *     that
 */
public record ReleaseChange(
    ChartInputs inputs,
    Repositories repositories,
    HelmProcess helm,
    WorkloadConnection workload,
    String kubeconfig,
    Runnable beforeWait) {
  private static final int KEPT_REVISIONS = 10;

  /** Returns the deployed revision, 0 after an uninstall, or the name of a release to adopt. */
  public Object run(String cluster, HelmWork.Change change) {
    HelmWork.Render render = change.render();
    if (render == null) {
      findOwnObsolete(change).forEach(place -> uninstall(place, keepsHistory()));
      return 0;
    }
    ChartValues values = inputs.readValues(cluster, render.kubernetes());
    if (!inputs.digest(render.salt(), render.version(), values).equals(change.digest())) {
      throw ChartFailure.of(
          AddonReason.HelmReleasePending, "The values have changed since they were rendered");
    }
    Optional<String> adoptable =
        Optional.ofNullable(change.search())
            .flatMap(search -> findAdoptable(change.place(), search));
    if (adoptable.isPresent()) {
      return adoptable.get();
    }
    for (Place obsolete : findOwnObsolete(change)) {
      // The old release stays if its successor lacks its chart or a process.
      prepare(render);
      uninstall(obsolete, keepsHistory());
    }
    String description = "Cluster API " + change.digest();
    HelmRecords records = recordsOf(change.place());
    Revision deployed =
        records
            .findLast()
            .filter(
                last ->
                    last.isDeployed()
                        && (inputs.isOnce() || records.readDescription(last).equals(description)))
            .orElseGet(() -> deploy(change.place(), prepare(render), values, description));
    if (!change.place().equals(inputs.place())) {
      // A later HelmReleaseProxy of this chart finds the adopted release by this mark.
      records.markWriter(deployed, inputs.name());
    }
    return deployed.number();
  }

  private boolean keepsHistory() {
    return inputs.options().at("/uninstall/keepHistory").asBoolean();
  }

  private List<Place> findOwnObsolete(HelmWork.Change change) {
    return change.obsolete().stream()
        .filter(
            place ->
                place.equals(change.deployed())
                    || recordsOf(place).isFailedInstallOf(inputs.name()))
        .toList();
  }

  /**
   * A release with a chosen name may be another instance of the chart, so it is never a candidate.
   */
  private Optional<String> findAdoptable(Place declared, HelmWork.Search search) {
    HelmRecords records = recordsOf(declared);
    if (records.findLast().isPresent()) {
      return Optional.empty();
    }
    Predicate<String> free =
        name -> {
          Place place = new Place(declared.namespace(), name);
          return !search.taken().contains(place) && hasChart(recordsOf(place));
        };
    List<String> marked =
        records.listMarkedBy(inputs.name()).stream()
            .filter(free)
            .filter(
                name ->
                    !recordsOf(new Place(declared.namespace(), name))
                        .isFailedInstallOf(inputs.name()))
            .limit(2)
            .toList();
    List<String> found =
        marked.isEmpty()
            ? records.listGenerated(inputs.chartName()).stream().filter(free).limit(2).toList()
            : marked;
    if (found.size() > 1 || (found.size() == 1 && marked.isEmpty() && search.contested())) {
      throw ChartFailure.of(
          AddonReason.ReleaseConflict,
          ("Namespace %s has chart %s as release %s, but it is ambiguous which release"
                  + " belongs to which HelmChartProxy: set spec.releaseName")
              .formatted(declared.namespace(), inputs.chartName(), String.join(" and ", found)));
    }
    return found.stream().findFirst();
  }

  private boolean hasChart(HelmRecords records) {
    return records
        .findLast()
        .filter(last -> !last.status().startsWith("uninstall"))
        .map(records::readChartName)
        .filter(inputs.chartName()::equals)
        .isPresent();
  }

  private byte[] prepare(HelmWork.Render render) {
    byte[] archive = repositories.fetch(inputs.source(repositories), render.version());
    if (ChartArchive.mayWaitForNetwork(archive, inputs.options().path("atomic").asBoolean())) {
      beforeWait.run();
    }
    return archive;
  }

  private HelmRecords recordsOf(Place place) {
    return workload.helmRecords(place.namespace(), place.name());
  }

  private Revision deploy(Place place, byte[] archive, ChartValues values, String description) {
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
    boolean creates = last.isEmpty() || records.isFailedInstallOf(inputs.name());
    Optional<String> complaint;
    try {
      complaint = call(verb, place, call, files);
    } finally {
      if (creates) {
        records
            .findLast()
            .filter(revision -> !revision.isDeployed())
            .ifPresent(failed -> records.markWriter(failed, inputs.name()));
      }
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
    if (records.hasDeleteHooks(last.get())) {
      beforeWait.run();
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

package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.release.HelmRecords;
import io.clusterapi.workload.release.HelmRecords.Revision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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

  /** Helm's complaint about an object that another release owns. */
  private static final Pattern COLLISION =
      Pattern.compile("key \"meta\\.helm\\.sh/release-name\" must equal");

  /** Returns the deployed revision, 0 after an uninstall, or the name of a release to adopt. */
  public Object run(String cluster, HelmWork.Change change) {
    if (change.verdict() == null) {
      // Release 0.7 or an earlier one stored this request, without asking what it would replace.
      throw ChartFailure.of(
          AddonReason.HelmReleasePending,
          "The change to the Helm release will be planned again, because the management plane was upgraded");
    }
    GuardedHelm guarded = new GuardedHelm(helm, kubeconfig, inputs, cluster, change);
    HelmWork.Render render = change.render();
    if (render == null) {
      findOwnObsolete(change).forEach(place -> uninstall(guarded, place, keepsHistory()));
      return 0;
    }
    ChartValues values = inputs.readValues(cluster, render.kubernetes());
    if (!inputs.digest(render.salt(), render.version(), values).equals(change.digest())) {
      throw ChartFailure.of(
          AddonReason.HelmReleasePending,
          "The chart's values have changed since this Helm operation was planned, so it will be planned again");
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
      uninstall(guarded, obsolete, keepsHistory());
    }
    String description = "Cluster API " + change.digest();
    HelmRecords records = recordsOf(change.place());
    Revision deployed =
        records
            .findLast()
            .filter(last ->
                last.isDeployed()
                    && (inputs.isOnce() || records.readDescription(last).equals(description)))
            .orElseGet(() -> deploy(guarded, change.place(), prepare(render), values, description));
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
        .filter(place ->
            place.equals(change.deployed()) || recordsOf(place).isFailedInstallOf(inputs.name()))
        .toList();
  }

  /**
   * A release with a chosen name may be another instance of the chart, so it is never a candidate.
   */
  private Optional<String> findAdoptable(Place planned, HelmWork.Search search) {
    Place declared = inputs.place();
    HelmRecords records = recordsOf(declared);
    if (records.findLast().isPresent()) {
      return Optional.of(declared.name())
          .filter(_ ->
              !planned.equals(declared)
                  && hasChart(records)
                  && !records.isFailedInstallOf(inputs.name()));
    }
    Predicate<String> free =
        name -> {
          Place place = new Place(declared.namespace(), name);
          return !search.taken().contains(place) && hasChart(recordsOf(place));
        };
    List<String> marked =
        Stream.of(inputs.name(), search.predecessor())
            .filter(Objects::nonNull)
            .map(writer -> listLeftBy(writer, declared).filter(free).limit(2).toList())
            .filter(names -> !names.isEmpty())
            .findFirst()
            .orElse(List.of());
    List<String> found =
        marked.isEmpty() && search.generated()
            ? records.listGenerated(inputs.chartName()).stream().filter(free).limit(2).toList()
            : marked;
    if (found.size() > 1 || (found.size() == 1 && marked.isEmpty() && search.contested())) {
      throw ChartFailure.of(
          AddonReason.ReleaseConflict,
          ("Namespace %s already has chart %s installed as release %s, but it is ambiguous which"
                  + " HelmChartProxy should manage which release: set spec.releaseName in the HelmChartProxy")
              .formatted(declared.namespace(), inputs.chartName(), String.join(" and ", found)));
    }
    return found.stream().findFirst();
  }

  /** The releases that this HelmChartProxy has adopted, and the one that is named after it. */
  private Stream<String> listLeftBy(String writer, Place declared) {
    return Stream.concat(
            recordsOf(declared).listMarkedBy(writer).stream(),
            Stream.of(writer).filter(name -> !name.equals(declared.name())))
        .distinct()
        .filter(
            name -> !recordsOf(new Place(declared.namespace(), name)).isFailedInstallOf(writer));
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

  private Revision deploy(
      GuardedHelm guarded, Place place, byte[] archive, ChartValues values, String description) {
    HelmRecords records = recordsOf(place);
    Optional<Revision> last = records.findLast();
    if (last.filter(revision -> revision.status().equals("uninstalled")).isPresent()) {
      uninstall(guarded, place, false);
      last = Optional.empty();
    }
    String verb = last.isEmpty() ? "install" : "upgrade";
    GuardedHelm.Call admitted = guarded.admit(verb, place, records, Optional.of(archive));
    // An interrupted uninstall may have left all objects, which an upgrade keeps.
    last.filter(revision -> revision.status().matches("pending.*|uninstalling"))
        .ifPresent(records::markFailed);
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
      complaint = admitted.run(call, files);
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
        .orElseThrow(() -> explain(verb, place, complaint, values));
  }

  private OperationFailure explain(
      String verb, Place place, Optional<String> complaint, ChartValues values) {
    String message =
        "Helm cannot %s release %s: %s"
            .formatted(
                verb,
                place,
                complaint
                    .map(text -> inputs.quote(text, values))
                    .orElse("another client has changed it"));
    if (!verb.equals("install") || complaint.filter(COLLISION.asPredicate()).isEmpty()) {
      return ChartFailure.of(AddonReason.HelmInstallOrUpgradeFailed, message);
    }
    String advice =
        recordsOf(place).listGenerated(inputs.chartName()).stream()
            .findFirst()
            .map(name ->
                ". To adopt release %s, omit spec.releaseName and annotate the Cluster with %s=true"
                    .formatted(name, ReleaseAdoption.ADOPT_GENERATED))
            .orElse("");
    return OperationFailure.terminal(HelmWork.COLLISION, message + advice);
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

  private void uninstall(GuardedHelm guarded, Place place, boolean keepHistory) {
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
    Optional<String> complaint =
        guarded.admit("uninstall", place, records, Optional.empty()).run(call, new HashMap<>());
    if (complaint.isPresent()) {
      throw ChartFailure.of(
          AddonReason.HelmReleaseDeletionFailed,
          "Helm cannot uninstall release %s: %s"
              .formatted(place, inputs.quote(complaint.get(), values)));
    }
  }
}

package io.clusterapi.workload.release;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The revisions of one Helm release. Each is a Secret with compressed JSON. */
public final class HelmRecords {
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(500_000).build())
              .build());
  private static final String KEY = "release";
  private static final String DEPLOYED = "deployed";

  /** The label that names the HelmChartProxy of a revision. */
  private static final String WRITER = "addons.clusterapi.io/chart-proxy";

  private static final int MOST_LISTED = 100;
  private static final int MOST_BYTES = 16 << 20;
  private final ApiConnection api;
  private final String namespace;
  private final String name;

  /**
   * @param status Helm's word, such as deployed or pending-install
   * @param writer empty unless {@link #markWriter} has set it
   */
  public record Revision(int number, String status, String secret, String writer) {
    public boolean isDeployed() {
      return status.equals(DEPLOYED);
    }
  }

  public HelmRecords(ApiConnection api, String namespace, String name) {
    this.api = api;
    this.namespace = namespace;
    this.name = name;
  }

  public Optional<Revision> findLast() {
    return list().stream().findFirst();
  }

  /**
   * The revision whose objects an upgrade replaces: the deployed one, or else the last attempt.
   * Empty if only the history of an uninstalled release remains.
   */
  public Optional<Revision> findCurrent() {
    List<Revision> revisions = list();
    return revisions.stream()
        .findFirst()
        .filter(last -> !last.status().equals("uninstalled"))
        .map(last -> revisions.stream().filter(Revision::isDeployed).findFirst().orElse(last));
  }

  /** The newest revision comes first. */
  private List<Revision> list() {
    List<Revision> revisions = new ArrayList<>();
    api.listInPages(
        "list the revisions of release " + name,
        api.client()
            .secrets()
            .inNamespace(namespace)
            .withLabel("owner", "helm")
            .withLabel("name", name),
        (Secret secret) -> {
          Map<String, String> labels = secret.getMetadata().getLabels();
          if (labels.getOrDefault("version", "").matches("[0-9]{1,9}")) {
            revisions.add(
                new Revision(
                    Integer.parseInt(labels.get("version")),
                    labels.getOrDefault("status", ""),
                    secret.getMetadata().getName(),
                    labels.getOrDefault(WRITER, "")));
          }
        });
    revisions.sort(Comparator.comparingInt(Revision::number).reversed());
    return revisions;
  }

  public String readDescription(Revision revision) {
    return decode(read(revision)).at("/info/description").asText();
  }

  public String readChartName(Revision revision) {
    return decode(read(revision)).at("/chart/metadata/name").asText();
  }

  public boolean hasDeleteHooks(Revision revision) {
    return decode(read(revision)).path("hooks").findValues("events").stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(event -> event.asText().endsWith("-delete"));
  }

  /** Whether this HelmChartProxy has created the release, and nobody has deployed it since. */
  public boolean isFailedInstallOf(String writer) {
    List<Revision> revisions = list();
    return revisions.stream().anyMatch(revision -> revision.writer().equals(writer))
        && revisions.stream()
            .noneMatch(revision -> revision.isDeployed() || revision.status().equals("superseded"));
  }

  public void markWriter(Revision revision, String writer) {
    if (!revision.writer().equals(writer)) {
      Secret secret = read(revision);
      secret.getMetadata().getLabels().put(WRITER, writer);
      api.call(
          "label release " + name,
          () -> api.client().secrets().inNamespace(namespace).resource(secret).update());
    }
  }

  /** The other releases of the namespace that this HelmChartProxy has marked. */
  public Set<String> listMarkedBy(String writer) {
    return listOthers(Map.of("owner", "helm", WRITER, writer), _ -> true);
  }

  /**
   * The other releases of the namespace that are named as {@code helm install --generate-name}
   * names them.
   */
  public Set<String> listGenerated(String chart) {
    String pattern = Pattern.quote(chart.split("\\.", 2)[0]) + "(-v?\\d+)?-\\d{10}";
    return listOthers(Map.of("owner", "helm"), Pattern.compile(pattern).asMatchPredicate());
  }

  private Set<String> listOthers(Map<String, String> labels, Predicate<String> named) {
    Set<String> names = new TreeSet<>();
    api.listInPages(
        "list the releases of namespace " + namespace,
        api.client()
            .secrets()
            .inNamespace(namespace)
            .withLabels(labels)
            .withoutLabel("status", "superseded"),
        (Secret secret) -> {
          String other = secret.getMetadata().getLabels().getOrDefault("name", name);
          if (names.size() < MOST_LISTED && !other.equals(name) && named.test(other)) {
            names.add(other);
          }
        });
    return names;
  }

  /** The values of a revision, as JSON. */
  public String readValues(Revision revision) {
    return decode(read(revision)).path("config").toString();
  }

  /**
   * Helm refuses every act on a release whose last act was interrupted, until that act has failed.
   */
  public void markFailed(Revision revision) {
    Secret secret = read(revision);
    JsonNode release = decode(secret);
    release.withObject("/info").put("status", "failed").put("description", "Interrupted");
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      JSON.writeValue(out, release);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    secret.setData(
        Map.of(
            KEY,
            Base64.getEncoder().encodeToString(Base64.getEncoder().encode(packed.toByteArray()))));
    secret.getMetadata().getLabels().put("status", "failed");
    api.call(
        "mark release " + name + " as failed",
        () -> api.client().secrets().inNamespace(namespace).resource(secret).update());
  }

  /** Deletes the revisions beyond the newest, but never the deployed revision. */
  public void prune(int kept) {
    list().stream()
        .skip(kept)
        .filter(revision -> !revision.isDeployed())
        .forEach(revision ->
            api.callIfPresent(
                "delete an old revision of release " + name,
                () ->
                    api.client()
                        .secrets()
                        .inNamespace(namespace)
                        .withName(revision.secret())
                        .delete()));
  }

  /** Names the first object of the release that is not ready. */
  public Optional<String> findUnready(boolean jobs) {
    Optional<Revision> last = findLast().filter(Revision::isDeployed);
    return last.isEmpty()
        ? Optional.of("a deployed revision")
        : new ReleaseWorkloads(api, namespace, jobs)
            .findUnready(decode(read(last.get())).path("manifest").asText());
  }

  private Secret read(Revision revision) {
    return api.call(
        "read release " + name,
        () -> api.client().secrets().inNamespace(namespace).withName(revision.secret()).require());
  }

  private JsonNode decode(Secret secret) {
    Base64.Decoder base64 = Base64.getDecoder();
    try (InputStream in =
        new GZIPInputStream(
            new ByteArrayInputStream(
                base64.decode(base64.decode(secret.getData().getOrDefault(KEY, "")))))) {
      return JSON.readTree(in.readNBytes(MOST_BYTES));
    } catch (IOException | IllegalArgumentException _) {
      throw new WorkloadException(
          Problem.OTHER,
          ("Secret %s/%s is not a valid Helm release or exceeds 16 MiB; delete it in the workload"
                  + " cluster")
              .formatted(namespace, secret.getMetadata().getName()));
    }
  }
}

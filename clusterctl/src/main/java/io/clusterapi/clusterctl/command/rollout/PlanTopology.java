package io.clusterapi.clusterctl.command.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.clusterctl.topology.ApiObjects;
import io.clusterapi.clusterctl.topology.PlanReport;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.ProposalRefused;
import io.clusterapi.topology.proposal.StoredObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code topology plan}: reads, and asks the API only for dry runs. */
@Command(
    name = "plan",
    description =
        "Shows which objects would change and which machines would be replaced if the files were applied.",
    footer = {
      "",
      "Examples:",
      "  clusterctl alpha topology plan -f class.yaml",
      "  clusterctl alpha topology plan -f class.yaml -f demo.yaml --offline -o plan"
    })
final class PlanTopology implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private Management management;

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE",
      description =
          "Manifests with Clusters, ClusterClasses and templates; - reads standard input.")
  private List<String> files;

  @Option(
      names = {"-c", "--cluster"},
      paramLabel = "NAME",
      description = "Plans only this cluster. Default: all clusters that the files affect.")
  private String only;

  @Option(
      names = {"-o", "--output-directory"},
      paramLabel = "FOLDER",
      description =
          "New directory to which the changed objects are written, in before/ and after/.")
  private Path output;

  @Option(
      names = "--offline",
      description = "Uses only the files, without connecting to the management API.")
  private boolean offline;

  PlanTopology(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    List<ObjectNode> manifests = read(terminal, files);
    Optional<ApiClient> api =
        offline ? Optional.empty() : Optional.of(management.connect(terminal));
    StoredObjects stored = api.<StoredObjects>map(ApiObjects::new).orElse(StoredObjects.NONE);
    Proposal proposal =
        new Proposal(
            stored,
            manifests,
            api.map(management::namespace).orElseGet(management::namespaceOffline));
    if (proposal.isEmpty()) {
      throw new Failure(
          "The files contain no Cluster, ClusterClass or template.", "Check the paths after -f.");
    }
    List<Cluster> clusters =
        proposal.affected().stream()
            .filter(one -> only == null || only.equals(one.getMetadata().getName()))
            .toList();
    if (only != null && clusters.isEmpty()) {
      throw new Failure(
          "The files do not affect the cluster " + only + ".",
          "Omit --cluster to see which clusters the files affect.");
    }
    PlanReport report = new PlanReport(stored);
    Map<Path, ObjectNode> written = new LinkedHashMap<>();
    for (Cluster cluster : clusters) {
      try {
        PlannedCluster planned = proposal.plan(cluster);
        List<ObjectNode> after = planned.after(stored);
        List<TopologyChange> changes = TopologyChange.of(planned.plan(), planned.before(), after);
        report.add(planned, changes);
        for (TopologyChange change : changes) {
          String file =
              "%s_%s_%s.yaml"
                  .formatted(change.kind(), cluster.getMetadata().getNamespace(), change.name());
          change
              .among(planned.before())
              .ifPresent(one -> written.put(Path.of("before", file), one));
          change.among(after).ifPresent(one -> written.put(Path.of("after", file), one));
        }
      } catch (Failure failure) {
        report.addFailure(cluster, failure.text());
      } catch (ProposalRefused refused) {
        report.addFailure(cluster, refused.text());
      }
    }
    report.lines().forEach(terminal.out()::println);
    if (output != null) {
      write(written);
    }
    return report.hasFailures() ? ExitCodes.FAILED : 0;
  }

  static List<ObjectNode> read(Terminal terminal, List<String> files) {
    return files.stream().flatMap(file -> read(terminal, file).stream()).toList();
  }

  private static List<ObjectNode> read(Terminal terminal, String file) {
    String text = InputText.read("-f", terminal.workingDirectory(), file, terminal.in());
    try {
      return Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList();
    } catch (ManifestInvalid e) {
      throw new Failure(file + ", " + e.getMessage() + ".", "");
    }
  }

  private void write(Map<Path, ObjectNode> objects) {
    Path folder = terminal.workingDirectory().resolve(output);
    try {
      // Templates may hold files with keys.
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      Files.createDirectory(folder.resolve("before"));
      Files.createDirectory(folder.resolve("after"));
      for (Map.Entry<Path, ObjectNode> one : objects.entrySet()) {
        ObjectNode object = one.getValue().deepCopy().without("status");
        object.withObjectProperty("metadata").retain("name", "namespace", "labels", "annotations");
        Files.writeString(folder.resolve(one.getKey()), YamlText.of(List.of(object)));
      }
    } catch (IOException _) {
      throw new Failure(
          "The directory " + output + " already exists or cannot be written.",
          "Set --output-directory to a directory that does not exist yet, and whose parent"
              + " directory is writable.");
    }
  }
}

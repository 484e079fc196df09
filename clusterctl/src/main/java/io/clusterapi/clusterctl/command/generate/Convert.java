package io.clusterapi.clusterctl.command.generate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.OutputFile;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.conversion.ConvertedManifest;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code convert}: works without a management API. */
@Command(
    name = "convert",
    description = "Converts the v1beta1 objects in a manifest to v1beta2.",
    footer = {
      "",
      "Comments are not preserved. The patches of a ClusterClass and the API versions",
      "of its template references are not converted.",
      "",
      "Example:",
      "  clusterctl convert old.yaml --all-groups --output new.yaml"
    })
public final class Convert implements Runnable {
  /** No server reads the file as a whole, so it may hold a fleet. */
  private static final Limits LIMITS = new Limits(16 << 20, 64, 2_000_000, 200_000);

  private final Terminal terminal;

  @Parameters(
      paramLabel = "FILE",
      defaultValue = "-",
      description = "Manifest to convert. Default: - (standard input).")
  private String source;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Writes to this file instead of standard output.")
  private String output;

  @Option(
      names = "--to-version",
      paramLabel = "VERSION",
      defaultValue = Groups.V1BETA2,
      description = "Target API version. Only v1beta2 is supported.")
  private String version;

  @Option(
      names = "--all-groups",
      description =
          "Also converts the kubeadm kinds and the kinds of the infrastructure providers."
              + " Default: converts only the API group cluster.x-k8s.io.")
  private boolean allGroups;

  Convert(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (!version.equals(Groups.V1BETA2)) {
      throw new Failure("Cannot convert to " + version + ".", "Use --to-version v1beta2.");
    }
    List<ObjectNode> objects = new ArrayList<>();
    int converted = 0;
    for (ManifestObject object : read()) {
      boolean due = isDue(object);
      objects.add(due ? convert(object) : object.tree());
      converted += due ? 1 : 0;
    }
    if (output == null) {
      terminal.data().print(YamlText.of(objects));
      terminal.data().flush();
    } else {
      OutputFile.write("--output", terminal.workingDirectory(), output, YamlText.of(objects));
    }
    terminal
        .err()
        .printf("Converted %d of %d objects to %s.%n", converted, objects.size(), version);
  }

  private List<ManifestObject> read() {
    try {
      return Manifests.read(
          InputText.read("convert", terminal.workingDirectory(), source, terminal.in()), LIMITS);
    } catch (ManifestInvalid e) {
      throw new Failure("The manifest cannot be read: " + e.getMessage() + ".", "");
    }
  }

  private boolean isDue(ManifestObject object) {
    String group = object.apiVersion().replaceFirst("/.*", "");
    String target = group + "/" + version;
    return (allGroups || group.equals(Groups.CLUSTER))
        && !object.apiVersion().equals(target)
        && Conversion.serves(target, object.kind());
  }

  private ObjectNode convert(ManifestObject object) {
    String name = object.kind() + " " + object.name();
    try {
      ConvertedManifest result = ConvertedManifest.of(object.tree());
      result
          .dropped()
          .forEach(path ->
              terminal
                  .err()
                  .printf("warning: %s: dropped %s, which %s lacks.%n", name, path, version));
      return result.object();
    } catch (ConversionRefused e) {
      throw new Failure(name + " cannot be converted: " + e.getMessage() + ".", "");
    }
  }
}

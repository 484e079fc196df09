package io.clusterapi.docker.boot;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Translates cloud-config into a shell script with the effect that cloud-init would have. */
final class CloudConfigScript {
  private static final Set<String> MODULES = Set.of("bootcmd", "write_files", "runcmd");

  private final StringBuilder script = new StringBuilder();

  private CloudConfigScript() {}

  /**
   * @throws UnusableBootstrapData if the data uses another module, or is no cloud-config
   */
  static String of(String cloudConfig) {
    JsonNode config = parse(cloudConfig);
    for (var module : config.properties()) {
      if (!MODULES.contains(module.getKey())) {
        throw new UnusableBootstrapData("uses cloud-init's module " + module.getKey());
      }
    }
    CloudConfigScript steps = new CloudConfigScript();
    steps.runCommands("bootcmd", config.path("bootcmd"));
    config
        .path("write_files")
        .valueStream()
        .sorted(Comparator.comparing(file -> file.path("defer").asBoolean()))
        .forEachOrdered(steps::writeFile);
    steps.runCommands("runcmd", config.path("runcmd"));
    return steps.script.toString();
  }

  private static JsonNode parse(String cloudConfig) {
    if (!cloudConfig.startsWith("#cloud-config")) {
      throw new UnusableBootstrapData("is not in cloud-config format");
    }
    try {
      return Manifests.value(cloudConfig, Limits.DEFAULT);
    } catch (ManifestInvalid e) {
      // Its message may quote the data.
      throw new UnusableBootstrapData("is not valid YAML at line " + e.line());
    }
  }

  // As in cloud-init, the commands of a module share a shell and go on after a failure.
  private void runCommands(String module, JsonNode commands) {
    if (commands.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (JsonNode command : commands) {
      List<String> words = new ArrayList<>();
      command.forEach(word -> words.add(quote(word.asText())));
      lines.add(command.isArray() ? String.join(" ", words) : command.asText());
    }
    script
        .append("file=$(mktemp)\nbase64 -d >\"$file\"")
        .append(hereDocument(String.join("\n", lines) + "\n", ""))
        .append("sh \"$file\" </dev/null || echo \"%s ended with code $?\"\n".formatted(module))
        .append("rm -f \"$file\"\n");
  }

  private void writeFile(JsonNode file) {
    String path = quote(file.path("path").asText());
    String encoding = file.path("encoding").asText("").toLowerCase(Locale.ROOT);
    String decode =
        (encoding.contains("b64") || encoding.contains("base64") ? " | base64 -di" : "")
            + (encoding.startsWith("gz") ? " | gzip -d" : "");
    JsonNode mode = file.path("permissions");
    String permissions = mode.isInt() ? Integer.toOctalString(mode.asInt()) : mode.asText("0644");
    script
        .append(
            "mkdir -p -- \"$(dirname -- %s)\" && (umask 077 && base64 -d%s %s%s)"
                .formatted(path, decode, file.path("append").asBoolean() ? ">>" : ">", path))
        .append(
            hereDocument(
                file.path("content").asText(""),
                " && chmod -- %s %s%s || echo Could not write %s"
                    .formatted(
                        quote(permissions),
                        path,
                        file.has("owner")
                            ? " && chown -- %s %s"
                                .formatted(quote(file.path("owner").asText()), path)
                            : "",
                        path)));
  }

  /**
   * @param rest the rest of the command's line
   */
  private static String hereDocument(String content, String rest) {
    // Base64 has no underscore, so no content ends the document.
    return " <<_END_%s\n%s\n_END_\n"
        .formatted(
            rest, Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8)));
  }

  private static String quote(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}

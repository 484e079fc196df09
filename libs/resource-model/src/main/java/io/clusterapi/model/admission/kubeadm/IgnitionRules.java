package io.clusterapi.model.admission.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.ignition.Filesystems;
import io.clusterapi.model.ignition.Ignition3;
import io.clusterapi.model.ignition.Translation;
import io.clusterapi.model.schema.FieldError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Refuses the fields of a KubeadmConfig that Ignition cannot express. */
final class IgnitionRules {
  private static final String UNSUPPORTED = "is not supported with the format ignition: ";

  private IgnitionRules() {}

  static void check(JsonNode spec, String path, Problems problems) {
    if (!spec.path("format").asText().equals("ignition")) {
      if (spec.has("ignition")) {
        problems.forbidden(
            path + ".ignition", "requires format: ignition; set that format, or remove this field");
      }
      return;
    }
    if (spec.has("bootCommands")) {
      problems.forbidden(path + ".bootCommands", UNSUPPORTED + "use preKubeadmCommands");
    }
    files(spec.path("files"), path + ".files", problems);
    JsonNode users = spec.path("users");
    for (int i = 0; i < users.size(); i++) {
      if (users.get(i).path("inactive").asBoolean()) {
        problems.forbidden(path + ".users[" + i + "].inactive", UNSUPPORTED + "remove it");
      }
    }
    partitions(Trees.at(spec, "diskSetup.partitions"), path + ".diskSetup.partitions", problems);
    JsonNode filesystems = Trees.at(spec, "diskSetup.filesystems");
    filesystems(filesystems, path + ".diskSetup.filesystems", problems);
    mounts(spec.path("mounts"), filesystems, path + ".mounts", problems);
    additionalConfig(spec.path("ignition"), path + ".ignition", problems);
  }

  private static void files(JsonNode files, String path, Problems problems) {
    for (int i = 0; i < files.size(); i++) {
      JsonNode file = files.get(i);
      String at = path + "[" + i + "]";
      if (file.path("encoding").asText().startsWith("gzip")) {
        problems.forbidden(at + ".encoding", "gzip " + UNSUPPORTED + "use base64");
      }
      if (file.path("defer").asBoolean()) {
        problems.forbidden(at + ".defer", UNSUPPORTED + "remove it, or use preKubeadmCommands");
      }
      if (file.has("path") && !file.get("path").asText().startsWith("/")) {
        problems.invalid(at + ".path", file.get("path"), "must be an absolute path");
      }
      if (!file.path("permissions").asText("0").matches("(0o?)?[0-7]{1,4}")) {
        problems.invalid(at + ".permissions", file.get("permissions"), "must be octal, as in 0640");
      }
    }
  }

  private static void partitions(JsonNode partitions, String path, Problems problems) {
    for (int i = 0; i < partitions.size(); i++) {
      JsonNode partition = partitions.get(i);
      String at = path + "[" + i + "]";
      device(partition, at, problems);
      if (partition.path("tableType").asText().equals("mbr")) {
        problems.forbidden(at + ".tableType", "mbr " + UNSUPPORTED + "use gpt");
      }
      if (partition.has("diskLayout")) {
        problems.forbidden(
            at + ".diskLayout",
            UNSUPPORTED + "set the sizes in storage.disks of the Container Linux Config");
      }
    }
  }

  private static void device(JsonNode entry, String at, Problems problems) {
    if (entry.has("device") && !entry.get("device").asText().startsWith("/")) {
      problems.invalid(at + ".device", entry.get("device"), "must be an absolute path");
    }
  }

  private static void filesystems(JsonNode filesystems, String path, Problems problems) {
    for (int i = 0; i < filesystems.size(); i++) {
      JsonNode filesystem = filesystems.get(i);
      String at = path + "[" + i + "]";
      device(filesystem, at, problems);
      for (String field : List.of("partition", "replaceFS")) {
        if (filesystem.has(field)) {
          problems.forbidden(
              at + "." + field, UNSUPPORTED + "specify the partition in the device field");
        }
      }
      String format = filesystem.path("filesystem").asText();
      if (!Filesystems.isKnown(format)) {
        problems.invalid(at + ".filesystem", format, "must be one of " + Filesystems.KNOWN_FORMATS);
      }
      Filesystems.labelProblem(format, filesystem.path("label").asText())
          .ifPresent(rule -> problems.invalid(at + ".label", filesystem.get("label"), rule));
    }
  }

  private static void mounts(
      JsonNode mounts, JsonNode filesystems, String path, Problems problems) {
    Set<String> labels = new HashSet<>();
    filesystems.forEach(filesystem -> labels.add(filesystem.path("label").textValue()));
    for (int i = 0; i < mounts.size(); i++) {
      JsonNode mount = mounts.get(i);
      String source = mount.path(0).asText();
      if (!(labels.contains(source) || source.matches("/.+|LABEL=.+"))
          || !mount.path(1).asText().matches("/.+")) {
        problems.invalid(
            path + "[" + i + "]",
            mount,
            "must list a device or a label from diskSetup.filesystems, then an absolute path, then"
                + " any options");
      }
    }
  }

  private static void additionalConfig(JsonNode ignition, String path, Problems problems) {
    JsonNode config = ignition.path("containerLinuxConfig");
    String at = path + ".containerLinuxConfig.additionalConfig";
    Translation translation =
        Translation.of(
            config.path("additionalConfig").asText(),
            config.path("strict").asBoolean(),
            Ignition3.isMeantBy(ignition.path("version").asText()));
    translation
        .errors()
        .forEach(error -> problems.add(new FieldError(FieldError.Type.INVALID, at, "", error)));
    translation.warnings().forEach(warning -> problems.warn(at + ": " + warning));
  }
}

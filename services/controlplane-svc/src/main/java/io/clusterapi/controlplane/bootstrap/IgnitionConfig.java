package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.ContainerLinuxConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.Filesystem;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.Partition;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.User;
import io.clusterapi.model.ignition.DataUrls;
import io.clusterapi.model.ignition.Ignition3;
import io.clusterapi.model.ignition.Translation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the Ignition config that runs kubeadm. The paths and the unit's name are upstream's,
 * since users' commands and drop-ins refer to them.
 */
final class IgnitionConfig {
  /** Ignition cannot write below /run, so kubeadm's configuration has another place. */
  static final String KUBEADM_FILE = "/etc/kubeadm.yml";

  private static final String SCRIPT = "/etc/kubeadm.sh";

  // bash reads the script because SELinux does not let systemd execute a file in /etc.
  private static final String KUBEADM_UNIT =
      """
      [Unit]
      Description=kubeadm
      ConditionPathExists=/etc/kubeadm.yml
      After=network.target
      [Service]
      Type=oneshot
      ExecStart=/bin/bash /etc/kubeadm.sh
      [Install]
      WantedBy=multi-user.target
      """;

  private static final String MOUNT_UNIT =
      """
      [Mount]
      What=%s
      Where=%s
      Options=%s
      [Install]
      WantedBy=multi-user.target
      """;

  private final KubeadmConfigSpec spec;
  private final ObjectNode config = Fields.object();

  private IgnitionConfig(KubeadmConfigSpec spec) {
    this.spec = spec;
    config.putObject("ignition").put("version", "2.3.0");
  }

  /** Takes the arguments of {@link CloudConfig#render}. */
  static String render(
      KubeadmConfigSpec spec, List<BootstrapFile> files, String kubeadmCommand, List<User> users) {
    IgnitionConfig ignition = new IgnitionConfig(spec);
    users.forEach(ignition::addUser);
    ignition.allowPasswords(users);
    files.forEach(ignition::addFile);
    ignition.addFile(BootstrapFile.ofRoot(SCRIPT, "0700", ignition.script(kubeadmCommand)));
    ignition.addUnit("kubeadm.service").put("contents", KUBEADM_UNIT);
    ignition.addTimeServers();
    if (spec.diskSetup != null) {
      all(spec.diskSetup.partitions).forEach(ignition::addDisk);
      all(spec.diskSetup.filesystems).forEach(ignition::addFilesystem);
    }
    all(spec.mounts).forEach(ignition::addMount);
    String version = spec.ignition == null ? null : spec.ignition.version;
    ignition.appendUsersConfig(Ignition3.isMeantBy(version));
    return (Ignition3.isMeantBy(version)
            ? Ignition3.of(ignition.config, version + ".0")
            : ignition.config)
        .toString();
  }

  private static <T> List<T> all(List<T> list) {
    return list == null ? List.of() : list;
  }

  private ObjectNode add(String section, String list) {
    return config.withObjectProperty(section).withArrayProperty(list).addObject();
  }

  private ObjectNode addUnit(String name) {
    return add("systemd", "units").put("name", name).put("enabled", true);
  }

  /** The configuration moves away after kubeadm, so the unit does not run at the next boot. */
  private String script(String kubeadmCommand) {
    List<String> lines = new ArrayList<>(List.of("#!/bin/bash", "set -e"));
    lines.addAll(all(spec.preKubeadmCommands));
    lines.add(kubeadmCommand);
    lines.add("mkdir -p /run/cluster-api");
    lines.add(CloudConfig.SENTINEL);
    lines.add("mv " + KUBEADM_FILE + " /tmp/");
    lines.addAll(all(spec.postKubeadmCommands));
    return String.join("\n", lines) + "\n";
  }

  private void addFile(BootstrapFile file) {
    ObjectNode node = add("storage", "files").put("filesystem", "root").put("path", file.path());
    String permissions = file.permissions().isEmpty() ? "0644" : file.permissions();
    node.put("mode", Integer.parseInt(permissions.replace("o", ""), 8));
    String[] owner = (file.owner() + ":").split(":", -1);
    putOwner(node, "user", owner[0].strip());
    putOwner(node, "group", owner[1].strip());
    if (Boolean.TRUE.equals(file.append())) {
      node.put("append", true);
    }
    node.putObject("contents").put("source", DataUrls.of(content(file)));
  }

  private static void putOwner(ObjectNode file, String field, String owner) {
    if (owner.matches("[0-9]{1,9}")) {
      file.putObject(field).put("id", Integer.parseInt(owner));
    } else if (!owner.isEmpty()) {
      file.putObject(field).put("name", owner);
    }
  }

  private static byte[] content(BootstrapFile file) {
    if (file.encoding().isEmpty()) {
      return file.content().getBytes(StandardCharsets.UTF_8);
    }
    try {
      return Base64.getDecoder().decode(file.content().replaceAll("\\s", ""));
    } catch (IllegalArgumentException _) {
      throw new BootstrapException(
          "files: the content of "
              + file.path()
              + " is not base64; encode the content, or remove the file's encoding field");
    }
  }

  private void addUser(User user) {
    ObjectNode node = add("passwd", "users").put("name", user.name);
    Fields.put(node, "gecos", user.gecos);
    Fields.put(node, "homeDir", user.homeDir);
    Fields.put(node, "shell", user.shell);
    Fields.put(node, "passwordHash", user.passwd == null ? null : user.passwd.strip());
    Fields.put(node, "primaryGroup", user.primaryGroup);
    Fields.put(node, "sshAuthorizedKeys", user.sshAuthorizedKeys);
    if (user.groups != null) {
      Fields.put(
          node,
          "groups",
          Stream.of(user.groups.split(",", -1))
              .map(String::strip)
              .filter(group -> !group.isEmpty())
              .toList());
    }
    if (user.sudo != null) {
      // sudo skips a file whose name has a dot.
      String file = "/etc/sudoers.d/" + user.name.replaceAll("[./]", "_");
      addFile(BootstrapFile.ofRoot(file, "0600", user.name + " " + user.sudo + "\n"));
    }
  }

  private void allowPasswords(List<User> users) {
    String names =
        users.stream()
            .filter(user -> Boolean.FALSE.equals(user.lockPassword))
            .map(user -> user.name)
            .collect(Collectors.joining(","));
    if (!names.isEmpty()) {
      addFile(
          BootstrapFile.ofRoot(
              "/etc/ssh/sshd_config.d/10-cluster-api.conf",
              "0600",
              "Match User " + names + "\n  PasswordAuthentication yes\n"));
    }
  }

  private void addTimeServers() {
    if (spec.ntp == null || !Boolean.TRUE.equals(spec.ntp.enabled)) {
      return;
    }
    addUnit("ntpd.service");
    if (!all(spec.ntp.servers).isEmpty()) {
      StringBuilder text = new StringBuilder();
      spec.ntp.servers.forEach(server -> text.append("server ").append(server).append('\n'));
      text.append("restrict default kod limited nomodify nopeer noquery notrap\n");
      text.append("restrict 127.0.0.1\nrestrict [::1]\n");
      addFile(BootstrapFile.ofRoot("/etc/ntp.conf", "0644", text.toString()));
    }
  }

  private void addDisk(Partition partition) {
    ObjectNode disk = add("storage", "disks").put("device", partition.device);
    Fields.put(disk, "wipeTable", partition.overwrite);
    if (Boolean.TRUE.equals(partition.layout)) {
      disk.putArray("partitions").addObject().put("number", 1);
    }
  }

  private void addFilesystem(Filesystem filesystem) {
    ObjectNode node = add("storage", "filesystems");
    Fields.put(node, "name", filesystem.label);
    ObjectNode mount =
        node.putObject("mount")
            .put("device", filesystem.device)
            .put("format", filesystem.filesystem);
    Fields.put(mount, "label", filesystem.label);
    Fields.put(mount, "wipeFilesystem", filesystem.overwrite);
    Fields.put(mount, "options", filesystem.extraOpts);
  }

  private void addMount(List<String> mount) {
    String folder = mount.get(1).replaceAll("/+", "/").replaceFirst("/$", "");
    String options = String.join(",", mount.subList(2, mount.size()));
    addUnit(unitName(folder) + ".mount")
        .put("contents", MOUNT_UNIT.formatted(device(mount.get(0)), folder, options));
  }

  private String device(String source) {
    return all(spec.diskSetup == null ? null : spec.diskSetup.filesystems).stream()
        .filter(filesystem -> source.equals(filesystem.label))
        .map(filesystem -> filesystem.device)
        .findFirst()
        .orElse(source.replaceFirst("^LABEL=", "/dev/disk/by-label/"));
  }

  /** systemd refuses a mount unit unless its name is the folder as systemd-escape writes it. */
  private static String unitName(String folder) {
    StringBuilder name = new StringBuilder();
    for (byte one : folder.replaceFirst("^/", "").getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (one & 0xff);
      boolean plain =
          c < 128
              && (Character.isLetterOrDigit(c)
                  || c == '_'
                  || c == ':'
                  || (c == '.' && !name.isEmpty()));
      name.append(c == '/' ? "-" : plain ? String.valueOf(c) : "\\x%02x".formatted((int) c));
    }
    return name.toString();
  }

  private void appendUsersConfig(boolean version3) {
    ContainerLinuxConfig given = spec.ignition == null ? null : spec.ignition.containerLinuxConfig;
    if (given == null || given.additionalConfig == null) {
      return;
    }
    Translation translation =
        Translation.of(given.additionalConfig, Boolean.TRUE.equals(given.strict), version3);
    if (!translation.errors().isEmpty()) {
      throw new BootstrapException(
          "ignition.containerLinuxConfig.additionalConfig: " + translation.errors().getFirst());
    }
    append(config, translation.config());
  }

  /** The user's entries come last, so they win. */
  private static void append(ObjectNode target, ObjectNode addition) {
    for (Map.Entry<String, JsonNode> field : addition.properties()) {
      if (field.getValue() instanceof ObjectNode object) {
        append(target.withObjectProperty(field.getKey()), object);
      } else if (field.getValue() instanceof ArrayNode list) {
        target.withArrayProperty(field.getKey()).addAll(list);
      } else {
        target.set(field.getKey(), field.getValue());
      }
    }
  }
}

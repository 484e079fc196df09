package io.clusterapi.model.ignition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the section {@code storage}: disks, arrays, file systems, files, folders and links.
 */
final class StorageTranslation {
  private static final String ROOT = "root";
  private static final int FILE_MODE = 0644;
  private static final int DIRECTORY_MODE = 0755;
  private static final int HIGHEST_MODE = 07777;
  private static final int LONGEST_PARTITION_LABEL = 36;
  private static final String GUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
  private static final Pattern SIZE = Pattern.compile("0|([0-9]{1,7})([MGT])i?B");

  private static final Map<String, String> PARTITION_TYPES =
      Map.of(
          "linux_filesystem_data", "0fc63daf-8483-4772-8e79-3d69d8477de4",
          "raid_containing_root", "be9067b9-ea49-4f15-b4f6-f36f8c9e1818",
          "raid_partition", "a19d880f-05fc-4d3b-a006-743f0f84911e",
          "swap_partition", "0657fd6d-a4ab-43c4-84e5-0933c84b4f4f");

  private final boolean version3;

  /** The list in which each path of the root file system stands. */
  private final Map<String, String> lists = new HashMap<>();

  StorageTranslation(boolean version3) {
    this.version3 = version3;
  }

  void translate(Section storage, ObjectNode target) {
    storage.copyEach("disks", target, this::disk);
    storage.copyEach("raid", target, StorageTranslation::raid);
    storage.copyEach("filesystems", target, this::filesystem);
    storage.copyEach("files", target, this::file);
    storage.copyEach("directories", target, this::directory);
    storage.copyEach("links", target, this::link);
  }

  private void disk(Section disk, ObjectNode target) {
    target.put("device", disk.requiredPath("device"));
    disk.copyFlags(target, "wipe_table");
    Set<Integer> numbers = new HashSet<>();
    disk.copyEach("partitions", target, (partition, copy) -> partition(partition, copy, numbers));
  }

  private void partition(Section partition, ObjectNode target, Set<Integer> numbers) {
    partition
        .text(
            "label",
            label -> label.length() <= LONGEST_PARTITION_LABEL && !label.contains(":"),
            "must have at most 36 characters and no colon")
        .ifPresent(label -> target.put("label", label));
    partition.copyNumbers(target, "number");
    int number = target.path("number").asInt();
    if (number != 0 && !numbers.add(number)) {
      partition.refuse(
          "number", "is already used by an earlier partition: choose another partition number");
    }
    if (version3 && number == 0 && !partition.has("label")) {
      partition.refuse("", "needs a number or a label in Ignition 3: add one");
    }
    mebibytes(partition, "size").ifPresent(size -> target.put("sizeMiB", size));
    mebibytes(partition, "start").ifPresent(start -> target.put("startMiB", start));
    partition
        .text("guid", guid -> guid.matches(GUID), "must be a GUID")
        .ifPresent(guid -> target.put("guid", guid));
    partition
        .text(
            "type_guid",
            type -> type.matches(GUID) || PARTITION_TYPES.containsKey(type),
            "must be a GUID, linux_filesystem_data, raid_containing_root, raid_partition or"
                + " swap_partition")
        .ifPresent(type -> target.put("typeGuid", PARTITION_TYPES.getOrDefault(type, type)));
  }

  private static Optional<Long> mebibytes(Section partition, String key) {
    return partition
        .text(
            key,
            SIZE.asMatchPredicate(),
            "must be a whole number of MiB, GiB or TiB, such as 10GiB")
        .map(SIZE::matcher)
        .filter(Matcher::matches)
        .map(size ->
            size.group(1) == null
                ? 0
                : Long.parseLong(size.group(1)) << (10 * "MGT".indexOf(size.group(2))));
  }

  private static void raid(Section raid, ObjectNode target) {
    target.put("name", raid.requiredName("name"));
    target.put(
        "level",
        raid.required(
            "level",
            level -> level.matches("linear|stripe|mirror|(raid)?(0|1|4|5|6|10)"),
            "must be linear, raid0, raid1, raid4, raid5, raid6 or raid10"));
    raid.copyLists(target, "devices", "options");
    raid.copyNumbers(target, "spares");
    List<String> devices = raid.texts("devices");
    if (devices.isEmpty() || !devices.stream().allMatch(device -> device.startsWith("/"))) {
      raid.refuse("devices", "must list absolute paths");
    }
  }

  private void filesystem(Section filesystem, ObjectNode target) {
    filesystem.copyTexts(target, "name");
    if (filesystem.has("mount") == filesystem.has("path")) {
      filesystem.refuse("", "needs exactly one of mount and path");
    }
    if (version3) {
      filesystem.refuseIfSet("path", "does not exist in Ignition 3: use the mount field instead");
    } else if (filesystem.has("path")) {
      target.put("path", filesystem.requiredPath("path"));
    }
    filesystem.within("mount", mount -> mount(mount, target.putObject("mount")));
  }

  private static void mount(Section mount, ObjectNode target) {
    target.put("device", mount.requiredPath("device"));
    String format =
        mount.required(
            "format", Filesystems::isKnown, "must be one of " + Filesystems.KNOWN_FORMATS);
    target.put("format", format);
    mount.copyFlags(target, "wipe_filesystem");
    mount.copyTexts(target, "label", "uuid");
    mount.copyLists(target, "options");
    Filesystems.labelProblem(format, target.path("label").asText())
        .ifPresent(problem -> mount.refuse("label", problem));
    mount.refuseIfSet("create", "is not supported: use wipe_filesystem and options");
  }

  private void file(Section file, ObjectNode target) {
    node(file, "files", target);
    file.copyFlags(target, "append");
    if (target.path("append").asBoolean() && target.path("overwrite").asBoolean()) {
      file.refuse("append", "cannot be combined with overwrite: remove one of them");
    }
    mode(file, FILE_MODE, target);
    ObjectNode contents = target.putObject("contents").put("source", DataUrls.of(""));
    file.within("contents", given -> contents(given, contents));
  }

  private void contents(Section contents, ObjectNode target) {
    contents.refuseIfSet(
        "local",
        "is not supported: use inline instead, or define the file in the KubeadmConfig's files"
            + " with contentFrom");
    if (contents.has("inline") && contents.has("remote")) {
      contents.refuse("remote", "cannot be combined with inline: remove one of them");
    }
    contents.bytes("inline").ifPresent(bytes -> target.put("source", DataUrls.of(bytes)));
    contents.within(
        "remote",
        remote -> {
          Sources.copy(remote, "url", target, version3);
          remote
              .text("compression", "gzip"::equals, "must be gzip")
              .ifPresent(gzip -> target.put("compression", gzip));
        });
  }

  private void directory(Section directory, ObjectNode target) {
    node(directory, "directories", target);
    mode(directory, DIRECTORY_MODE, target);
  }

  private void link(Section link, ObjectNode target) {
    node(link, "links", target);
    target.put("target", link.requiredName("target"));
    link.copyFlags(target, "hard");
  }

  private void node(Section node, String list, ObjectNode target) {
    String filesystem = node.text("filesystem").orElse(ROOT);
    if (version3 && !filesystem.equals(ROOT)) {
      node.refuse(
          "filesystem",
          "must be \"root\" in Ignition 3: to write to another filesystem, include its mount point in path");
    }
    String path = node.requiredPath("path");
    String earlier = lists.putIfAbsent(path, list);
    if (version3 && !path.isEmpty() && earlier != null && !earlier.equals(list)) {
      node.refuse("path", "appears in storage." + earlier + " too: remove one of the two entries");
    }
    target.put("filesystem", filesystem).put("path", path);
    node.copyFlags(target, "overwrite");
    for (String owner : List.of("user", "group")) {
      node.within(owner, given -> owner(given, target.putObject(owner)));
    }
  }

  private static void owner(Section owner, ObjectNode target) {
    owner.copyNumbers(target, "id");
    owner.copyTexts(target, "name");
    if (target.size() > 1) {
      owner.refuse("name", "cannot be combined with id: remove one of them");
    }
  }

  private static void mode(Section node, int usual, ObjectNode target) {
    if (!node.has("mode")) {
      node.warn("mode", "is missing: the default 0%o applies".formatted(usual));
    }
    int mode = node.number("mode").orElse(usual);
    if (mode > HIGHEST_MODE) {
      node.refuse("mode", "must be at most 07777: write it in octal, such as 0644");
    }
    target.put("mode", mode);
  }
}

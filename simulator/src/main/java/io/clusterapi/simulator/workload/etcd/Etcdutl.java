package io.clusterapi.simulator.workload.etcd;

import io.clusterapi.simulator.machine.CommandResult;
import io.clusterapi.simulator.machine.MachineFile;
import io.clusterapi.simulator.machine.MachineFiles;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code etcdutl snapshot restore}, for a cluster of one member. */
public final class Etcdutl {
  private static final String FOLDER = "--data-dir";
  private static final String NAME = "--name";
  private static final String MEMBERS = "--initial-cluster";
  private static final String PEER = "--initial-advertise-peer-urls";
  private static final String BUMP = "--bump-revision";
  private static final String COMPACTED = "--mark-compacted";
  private static final Set<String> WITH_VALUE =
      Set.of(FOLDER, NAME, MEMBERS, PEER, BUMP, "--initial-cluster-token");
  private static final int SECTOR = 512;

  /** A reason to end with exit code 1. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
      super(message);
    }
  }

  private Etcdutl() {}

  public static CommandResult run(MachineFiles files, List<String> arguments) {
    try {
      require(
          arguments.size() > 2 && arguments.subList(0, 2).equals(List.of("snapshot", "restore")),
          "the simulated etcdutl knows only snapshot restore FILE");
      restore(files, arguments.get(2), readFlags(arguments.subList(3, arguments.size())));
      return CommandResult.success("restored snapshot\n");
    } catch (Refusal refusal) {
      return CommandResult.failure(1, "Error: " + refusal.getMessage() + "\n");
    }
  }

  private static Map<String, String> readFlags(List<String> words) {
    Map<String, String> flags = new HashMap<>();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      boolean hasValue = WITH_VALUE.contains(flag);
      require(hasValue || flag.equals(COMPACTED), "unknown flag: " + flag);
      require(!hasValue || rest.hasNext(), "flag needs an argument: " + flag);
      flags.put(flag, hasValue ? rest.next() : "");
    }
    return flags;
  }

  private static void restore(MachineFiles files, String snapshot, Map<String, String> flags) {
    String folder = flags.getOrDefault(FOLDER, "");
    String peer = flags.getOrDefault(PEER, "");
    String bump = flags.getOrDefault(BUMP, "0");
    require(folder.startsWith("/"), FOLDER + " must be an absolute path");
    require(files.listTree(folder).isEmpty(), "data-dir \"" + folder + "\" not empty");
    require(peer.matches("https?://.+:\\d+"), PEER + " must be a URL with a port");
    require(
        (flags.get(NAME) + "=" + peer).equals(flags.get(MEMBERS)),
        MEMBERS + " must name this member with its peer URL, and no other");
    require(bump.matches("\\d{1,18}"), "invalid argument for " + BUMP);
    require(
        (Long.parseLong(bump) > 0) == flags.containsKey(COMPACTED),
        COMPACTED + " is required if, and only if, " + BUMP + " is above 0");
    new EtcdFolder(readSnapshot(files, snapshot).bumped(Long.parseLong(bump)), peer)
        .write(files, folder);
  }

  private static EtcdDatabase readSnapshot(MachineFiles files, String path) {
    byte[] file =
        files
            .read(path)
            .map(MachineFile::content)
            .orElseThrow(() -> new Refusal("open " + path + ": no such file or directory"));
    MessageDigest hash = SnapshotSender.newHash();
    require(file.length % SECTOR == hash.getDigestLength(), "snapshot missing hash");
    int size = file.length - hash.getDigestLength();
    hash.update(file, 0, size);
    require(
        Arrays.equals(hash.digest(), Arrays.copyOfRange(file, size, file.length)),
        "the snapshot does not have the expected sha256");
    return EtcdDatabase.read(file).orElseThrow(() -> new Refusal("invalid database"));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Refusal(otherwise);
    }
  }
}

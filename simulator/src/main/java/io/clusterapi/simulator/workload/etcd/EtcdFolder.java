package io.clusterapi.simulator.workload.etcd;

import io.clusterapi.simulator.machine.MachineFile;
import io.clusterapi.simulator.machine.MachineFiles;
import java.util.List;
import java.util.Optional;

/**
 * The data folder that {@link Etcdutl} leaves on a machine.
 *
 * @param peerUrl that of the only member
 */
public record EtcdFolder(EtcdDatabase database, String peerUrl) {
  private static final String DATABASE = "/member/snap/db";
  private static final String MEMBERSHIP = "/member/wal/0.wal";

  /** Empty if the folder holds no restored data. */
  public static Optional<EtcdFolder> read(MachineFiles files, String folder) {
    return files
        .read(folder + DATABASE)
        .flatMap(file -> EtcdDatabase.read(file.content()))
        .flatMap(database ->
            files.readText(folder + MEMBERSHIP).map(peer -> new EtcdFolder(database, peer)));
  }

  void write(MachineFiles files, String folder) {
    files.write(folder + DATABASE, MachineFile.of(database.toBytes()));
    files.write(folder + MEMBERSHIP, peerUrl);
  }

  /** The state of a new cluster of one member that starts on this folder. */
  public EtcdCluster.State fill(EtcdCluster.State fresh) {
    return new EtcdCluster.State(
        fresh.clusterId(),
        fresh.term(),
        database.revision(),
        fresh.leader(),
        List.of(fresh.members().getFirst().withPeerUrl(peerUrl)),
        database.keys());
  }
}

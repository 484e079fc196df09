package io.clusterapi.simulator.workload.etcd;

import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a snapshot holds of a cluster. The format is the simulator's own.
 *
 * @param revision not below that of any key or object
 * @param keys what clients wrote to etcd itself, as in {@link EtcdCluster.State}
 * @param objects a dump of the {@link ObjectStore}; not copied, so not to be changed
 */
public record EtcdDatabase(long revision, Map<String, String> keys, byte[] objects) {
  private static final byte[] MARK = "simulated etcd 1\n".getBytes(StandardCharsets.UTF_8);

  private record Head(long revision, Map<String, String> keys, int objectBytes) {}

  static EtcdDatabase of(EtcdCluster etcd, ObjectStore store) {
    EtcdCluster.State state = etcd.state();
    byte[] objects = store.dump();
    return new EtcdDatabase(Math.max(state.revision(), store.revision()), state.keys(), objects);
  }

  /** Reads the start of a file; empty if that is no database. */
  static Optional<EtcdDatabase> read(byte[] file) {
    if (!Arrays.equals(MARK, Arrays.copyOf(file, MARK.length))) {
      return Optional.empty();
    }
    ByteBuffer rest = ByteBuffer.wrap(file).position(MARK.length);
    Head head = Json.convert(Json.object(take(rest, rest.getInt())), Head.class);
    return Optional.of(
        new EtcdDatabase(head.revision(), head.keys(), take(rest, head.objectBytes())));
  }

  private static byte[] take(ByteBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  byte[] toBytes() {
    byte[] head = Json.bytes(Json.tree(new Head(revision, new TreeMap<>(keys), objects.length)));
    return ByteBuffer.allocate(MARK.length + Integer.BYTES + head.length + objects.length)
        .put(MARK)
        .putInt(head.length)
        .put(head)
        .put(objects)
        .array();
  }

  EtcdDatabase bumped(long amount) {
    return new EtcdDatabase(revision + amount, keys, objects);
  }
}

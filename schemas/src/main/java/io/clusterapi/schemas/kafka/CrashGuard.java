package io.clusterapi.schemas.kafka;

import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Keeps a record from crashing its consumer a third time (ADR 0091). A memory-mapped file names the
 * records that are being read. The next process blames them only if the JVM itself reported an
 * OutOfMemoryError, so no other end of a process counts against a record. Thread-safe.
 */
public final class CrashGuard {
  private static final Logger LOG = Logger.getLogger(CrashGuard.class.getName());
  private static final int MAX_CRASHES = 2;

  // The file has the IDs of the records being read, then those of past crashes, the newest first.
  private static final int READINGS = 256;
  private static final int CELLS = 512;
  private static final long EMPTY = 0;

  private final LongBuffer cells;
  private final Map<Long, Integer> crashes = new HashMap<>();

  /** A consumer must not read this record, and makes it a dead letter. */
  public static final class FatalRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private FatalRecord(String message) {
      super(message, null, false, false);
    }
  }

  /** The work on one record. */
  public interface Reading extends AutoCloseable {
    @Override
    void close();
  }

  private static final class OfProcess {
    static final CrashGuard GUARD = JvmLog.find().map(CrashGuard::open).orElseGet(CrashGuard::new);
  }

  private CrashGuard() {
    this(LongBuffer.allocate(CELLS));
  }

  private CrashGuard(LongBuffer cells) {
    this.cells = cells;
    tally();
  }

  /** The guard of this process. Without a {@link JvmLog}, it remembers nothing across restarts. */
  public static CrashGuard ofProcess() {
    return OfProcess.GUARD;
  }

  /** A process that cannot use the file still runs, without this protection. */
  static CrashGuard open(JvmLog log) {
    try {
      // First, so that a process that dies here counts no crash twice.
      boolean outOfMemory = log.takeOver();
      CrashGuard guard = new CrashGuard(map(log.sibling("records")));
      if (outOfMemory) {
        guard.blameReadings();
      }
      for (int cell = 0; cell < READINGS; cell++) {
        guard.cells.put(cell, EMPTY);
      }
      return guard;
    } catch (IOException e) {
      LOG.warning(
          ("This process cannot track which Kafka record it is reading, so it cannot skip a record"
                  + " that makes it crash. Check that %s is writable: %s")
              .formatted(log.file().getParent(), e.getMessage()));
      return new CrashGuard();
    }
  }

  private static LongBuffer map(Path file) throws IOException {
    int bytes = CELLS * Long.BYTES;
    if (file.toFile().length() != bytes) {
      // On a full disk, a write to a sparse mapping would crash the JVM.
      Files.write(file, new byte[bytes]);
    }
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes).asLongBuffer();
    }
  }

  /**
   * Runs a step that depends on the content of a record.
   *
   * @throws FatalRecord if the record has crashed two processes, or overflows the stack
   */
  public <T> T read(ConsumerRecord<?, ?> record, Supplier<T> step) {
    Reading reading = begin(record);
    try {
      return step.get();
    } catch (StackOverflowError _) {
      throw new FatalRecord("the record is nested too deeply to be read");
    } finally {
      reading.close();
    }
  }

  /**
   * Begins work that ends later. It costs no system call.
   *
   * @throws FatalRecord if the record has crashed two processes
   */
  public synchronized Reading begin(ConsumerRecord<?, ?> record) {
    long id = identify(record);
    if (crashes.getOrDefault(id, 0) >= MAX_CRASHES) {
      throw new FatalRecord(
          "the consumer ran out of memory twice while it read this record; publish a smaller"
              + " record, or increase the consumer's heap size and publish this record again");
    }
    for (int cell = 0; cell < READINGS; cell++) {
      if (cells.get(cell) == EMPTY) {
        cells.put(cell, id);
        int taken = cell;
        return () -> end(taken, id);
      }
    }
    // A thread reads one record at a time, so only a machine with more cores than cells gets here.
    return () -> {};
  }

  private synchronized void end(int cell, long id) {
    if (cells.get(cell) == id) {
      cells.put(cell, EMPTY);
    }
  }

  /** Counts a crash against each record that is being read. */
  public synchronized void blameReadings() {
    for (int cell = 0; cell < READINGS; cell++) {
      long id = cells.get(cell);
      if (id != EMPTY) {
        cells.put(cell, EMPTY);
        // The oldest entry is dropped. A process that dies here repeats no entry.
        for (int past = CELLS - 1; past > READINGS; past--) {
          long moved = cells.get(past - 1);
          cells.put(past - 1, EMPTY);
          cells.put(past, moved);
        }
        cells.put(READINGS, id);
      }
    }
    tally();
  }

  private void tally() {
    crashes.clear();
    for (int past = READINGS; past < CELLS; past++) {
      if (cells.get(past) != EMPTY) {
        crashes.merge(cells.get(past), 1, Integer::sum);
      }
    }
  }

  /** After Kafka has lost records, another one has the same offset, but not the same time. */
  private static long identify(ConsumerRecord<?, ?> record) {
    long id = mix(record.topic().hashCode(), record.partition());
    id = mix(mix(id, record.offset()), record.timestamp());
    return id == EMPTY ? 1 : id;
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft(hash * 0x9E3779B97F4A7C15L, 31) + value;
  }
}

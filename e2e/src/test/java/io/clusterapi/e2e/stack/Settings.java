package io.clusterapi.e2e.stack;

import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.simulation.agent.Agent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** How the suite runs; every system property has a default. */
public final class Settings {
  private static final String SEED_KEY = "capi.e2e.seed";
  private static final long USUAL_SEED = 1_283_000;

  /** A simulated story is the same in each run, so that a failure comes from a change. */
  private static final long SEED =
      Long.getLong(
          SEED_KEY, Agent.isInstalled() && !thorough() ? USUAL_SEED : new SecureRandom().nextInt());

  private Settings() {}

  /** {@code capi.root}: the project's folder, where the built programs are. */
  public static Path root() {
    String given = System.getProperty("capi.root", "");
    Path root = given.isEmpty() ? Path.of("").toAbsolutePath().getParent() : Path.of(given);
    return root.toAbsolutePath().normalize();
  }

  /** {@code capi.e2e.seed}: what every choice of the run is made from; printed. */
  public static long seed() {
    return SEED;
  }

  /** The seed of a test that looks for new faults. Each commit has another one. */
  public static long turningSeed() {
    return thorough() || Long.getLong(SEED_KEY) != null
        ? SEED
        : 1000 * Long.getLong("capi.test.turn", 0);
  }

  /** A value for {@code capi.local.port-offset} with which all ports of a stack are free. */
  public static int freePortOffset() {
    Random random = random("ports");
    while (true) {
      int offset = 1_000 + random.nextInt(11_000);
      if (Component.values().stream()
          .allMatch(component -> Ports.isFree(component.defaultPort() + offset))) {
        return offset;
      }
    }
  }

  /** Random choices of one purpose, the same for the same seed whatever else the run chose. */
  public static Random random(String purpose) {
    return new Random(SEED * 31 + purpose.hashCode());
  }

  /** Whether this is the long lane: larger clusters, longer outages, more repetitions. */
  public static boolean thorough() {
    return "long".equals(System.getProperty("capi.test.lane"));
  }

  /** The number for the lane of this run. */
  public static int byLane(int daily, int ci, int full) {
    return switch (System.getProperty("capi.test.lane", "daily")) {
      case "long" -> full;
      case "ci" -> ci;
      default -> daily;
    };
  }

  /**
   * Returns a time limit for this lane. The long lane has the machine to itself, and a simulation
   * has its own time, so both check the stated limit. Otherwise the limit only ends a test that is
   * stuck.
   */
  public static Duration limit(Duration stated) {
    return checksTimes() ? stated : stated.plus(patience());
  }

  private static boolean checksTimes() {
    return thorough() || Agent.isInstalled();
  }

  /** {@code capi.e2e.patience}: seconds anything may take before it counts as stuck. */
  public static Duration patience() {
    return Duration.ofSeconds(Integer.getInteger("capi.e2e.patience", checksTimes() ? 180 : 600));
  }

  /**
   * {@code capi.e2e.services}: keys for every service, {@code key=value} and separated by commas,
   * such as a smaller journal in memory for a soak.
   */
  public static Map<String, String> services() {
    Map<String, String> keys = new TreeMap<>();
    for (String each : System.getProperty("capi.e2e.services", "").split(",")) {
      if (!each.isBlank()) {
        String[] pair = each.split("=", 2);
        if (pair.length != 2) {
          throw new IllegalArgumentException(
              "capi.e2e.services: wanted key=value,key=value, found " + each);
        }
        keys.put(pair[0].trim(), pair[1].trim());
      }
    }
    return keys;
  }

  /** A directory of small inputs. The first comment of each file states its right outcome. */
  public static Path reportedInputs(String subject) {
    return root().resolve("e2e/src/test/resources/reported").resolve(subject);
  }

  /**
   * Upstream's manifests, which lie next to the project: {@code capi.e2e.manifests}, else {@code
   * ../shared/manifests/upstream}.
   */
  public static Optional<Path> upstreamManifests() {
    String given = System.getProperty("capi.e2e.manifests", "");
    Path folder = given.isEmpty() ? root().resolve("../shared/manifests/upstream") : Path.of(given);
    return Files.isDirectory(folder) ? Optional.of(folder.normalize()) : Optional.empty();
  }
}

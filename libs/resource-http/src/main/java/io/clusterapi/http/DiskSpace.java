package io.clusterapi.http;

import io.clusterapi.failure.HealthIndicator;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.io.File;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Makes a process unhealthy before the disk of the local Kafka and PostgreSQL is full. */
@Singleton
public class DiskSpace implements HealthIndicator {
  private final Optional<File> directory;
  private final long minFreeMb;

  public DiskSpace(
      @ConfigProperty(name = "capi.disk.directory") Optional<String> directory,
      @ConfigProperty(name = "capi.disk.min-free-mb", defaultValue = "1024") long minFreeMb,
      MeterRegistry metrics) {
    this.directory = directory.map(File::new);
    this.minFreeMb = minFreeMb;
    if (minFreeMb < 0) {
      throw new IllegalArgumentException(
          "capi.disk.min-free-mb is %d; set it to 0 or more".formatted(minFreeMb));
    }
    this.directory.ifPresent(watched -> {
      if (!watched.isDirectory()) {
        throw new IllegalArgumentException(
            "capi.disk.directory is %s, which is not a directory; create it, or correct the setting"
                .formatted(watched));
      }
      Gauge.builder("capi.disk.free.bytes", watched::getUsableSpace)
          .description("Free space on the disk of the local Kafka and PostgreSQL")
          .register(metrics);
    });
  }

  @Override
  public Optional<Trouble> trouble() {
    return directory
        .map(watched -> watched.getUsableSpace() >> 20)
        .filter(free -> free < minFreeMb)
        .map(free ->
            new Trouble(
                "disk",
                "The disk of the state directory has %d MB free, and capi.disk.min-free-mb is %d. Kafka and PostgreSQL stop when it is full. Free some space, or enlarge the disk."
                    .formatted(free, minFreeMb)));
  }
}

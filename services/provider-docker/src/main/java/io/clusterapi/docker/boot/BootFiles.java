package io.clusterapi.docker.boot;

import io.clusterapi.docker.engine.Archive;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The files that a container gets before its first start. A unit of systemd then runs them. */
public final class BootFiles {
  /** An image with this file runs its bootstrap data by itself. */
  public static final String CLOUD_INIT = "/usr/bin/cloud-init";

  // Not below /var: engines differ in how they copy into a volume before the first start.
  private static final String SEED = "/etc/cloud/seed/nocloud/";
  private static final String OWN = "/etc/capi/";
  private static final String UNITS = "/etc/systemd/system/";
  private static final String UNIT = "capi-boot.service";

  private BootFiles() {}

  /** The unchanged data as a seed of cloud-init's source NoCloud. */
  public static Archive forCloudInit(byte[] data, String hostname, String instance) {
    return withUnit()
        .file(SEED + "user-data", 0600, data)
        .file(
            SEED + "meta-data",
            0600,
            "instance-id: \"%s\"\nlocal-hostname: \"%s\"\nhostname: \"%s\"\n"
                .formatted(instance, hostname, hostname));
  }

  /**
   * The data as a shell script.
   *
   * @throws UnusableBootstrapData if the data needs more of cloud-init than the script does
   */
  public static Archive withoutCloudInit(byte[] data, String hostname, String instance) {
    String rendered =
        new InstanceData(hostname, instance).render(new String(data, StandardCharsets.UTF_8));
    return withUnit()
        .file(OWN + "steps", 0600, CloudConfigScript.of(rendered))
        .file(OWN + "prepare-kind", 0644, resource("prepare-kind"));
  }

  private static Archive withUnit() {
    return new Archive()
        .file(OWN + "boot", 0755, resource("boot"))
        .file(UNITS + UNIT, 0644, resource(UNIT))
        .link(UNITS + "multi-user.target.wants/" + UNIT, "../" + UNIT);
  }

  private static byte[] resource(String name) {
    try (InputStream in = BootFiles.class.getResourceAsStream(name)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

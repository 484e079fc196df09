package io.clusterapi.e2e.kubectl;

import static io.clusterapi.e2e.kubectl.BusyInstallation.CLUSTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Options;
import io.clusterapi.local.ProgramFiles;
import io.clusterapi.local.SimulatedImages;
import io.clusterapi.model.feature.Features;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A {@link BusyInstallation} of release 0.3 rolls to this build and back. {@code capi.e2e.release}
 * names a built checkout of that release. The logs stay in {@code target/released-*}.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class ReleasedUpgradeTest {
  private static final String RELEASED_CLUSTERCTL = "clusterctl/target/capi-clusterctl-0.1.0.jar";

  /** The repository of this build's images. */
  private static final String REPOSITORY = "next";

  @Test
  void noRequestFailsAndNothingIsLostOnTheWayUpAndBack() throws Exception {
    String checkout = System.getProperty("capi.e2e.release", "");
    assumeTrue(!checkout.isEmpty(), "capi.e2e.release names no checkout of release 0.3");
    Path release = Path.of(checkout).toAbsolutePath();
    Path clusterctl = ProgramFiles.clusterctl(Settings.root());
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "released-");
    ObjectNode released =
        SimulatedImages.of(Options.onFreePorts(release, folder).withHeapMegabytes(192));
    try (BusyInstallation installation =
        new BusyInstallation(folder, own -> combine(own, released))) {
      installation.install(release.resolve(RELEASED_CLUSTERCTL));

      installation.allowClusters((CLUSTERS + 1) / 2);
      assertThat(installation.run(clusterctl, 0, "upgrade apply --image-repository " + REPOSITORY))
          .contains("Pod by Pod", "The feature level is " + Features.BUILT_IN.newestLevel());
      assertThat(installation.listImages())
          .hasSize(10)
          .allMatch(image -> image.startsWith(REPOSITORY + "/"));

      installation.allowClusters(CLUSTERS);
      installation.run(clusterctl, 0, "upgrade rollback");
      assertThat(installation.listImages())
          .hasSize(10)
          .allMatch(image -> image.startsWith("clusterapi/") && image.endsWith(":0.1.0"));

      installation.addWorker();
      installation.assertNothingFailedOrWasLost();
    }
  }

  /** The release gets the usual names of the images, and this build gets {@link #REPOSITORY}. */
  private static ObjectNode combine(ObjectNode own, ObjectNode released) {
    ObjectNode images = own.deepCopy();
    for (var image : own.properties()) {
      if (image.getKey().startsWith("*clusterapi/")) {
        images.set(image.getKey().replace("*", "*" + REPOSITORY + "/"), image.getValue());
        images.set(image.getKey(), released.get(image.getKey()));
      }
    }
    return images;
  }
}

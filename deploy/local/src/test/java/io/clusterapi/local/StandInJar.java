package io.clusterapi.local;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Builds a {@link StandInService} for the tests of other packages. That class runs without the
 * launcher's classes, so its own public methods cannot name them.
 */
public final class StandInJar {
  private StandInJar() {}

  public static void buildAs(Component service, Path project) throws IOException {
    StandInService.buildAs(service, project);
  }
}

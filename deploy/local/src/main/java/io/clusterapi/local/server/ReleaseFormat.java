package io.clusterapi.local.server;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stores a release's data format with its programs, where the commands of other releases read it.
 */
public final class ReleaseFormat implements InstallStep {
  private static final String FILE = "format.json";
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  @Override
  public void configure(InstallPlan plan) {
    plan.installation()
        .files()
        .write(
            plan.release().directory(plan.layout()).resolve(FILE),
            JSON.valueToTree(DataFormat.builtIn()).toString(),
            "rw-r--r--");
  }

  /** The format of the staged release in that directory. */
  public static DataFormat read(Path release) {
    try {
      return JSON.readValue(Files.readString(release.resolve(FILE)), DataFormat.class);
    } catch (IOException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(release.resolve(FILE), PlainWords.of(e)),
          "Recreate the file: sudo %s install".formatted(release.resolve("capi")));
    }
  }
}

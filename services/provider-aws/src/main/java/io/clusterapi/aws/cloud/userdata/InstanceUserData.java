package io.clusterapi.aws.cloud.userdata;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.client.ObjectPath;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.SecretBackend;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/** Chooses the user data of an instance: the bootstrap data itself, or the way to it. */
public final class InstanceUserData {
  private final AwsCalls calls;
  private final BootstrapData bootstrap;

  public InstanceUserData(AwsCalls calls, BootstrapData bootstrap) {
    this.calls = calls;
    this.bootstrap = bootstrap;
  }

  /** The user data as RunInstances takes it; null for none. */
  public Uni<String> of(PartTry attempt, Params.Instance instance) {
    if (Boolean.TRUE.equals(instance.bare())) {
      return Uni.createFrom().nullItem();
    }
    String stored = attempt.inputAttribute(PartKinds.KEY_IGNITION, IgnitionObjectDriver.VERSION);
    if (!stored.isEmpty()) {
      return url(attempt)
          .map(url -> IgnitionPointer.of(url, stored, instance.ignition()))
          .map(pointer ->
              limited(
                  pointer, "shorten spec.ignition.tls.certificateAuthorities in a new template"));
    }
    if (instance.raw() != null) {
      return bootstrap
          .read(instance.raw().namespace(), instance.raw().secret())
          .map(data -> whole(data, instance));
    }
    if (instance.ignition() != null) {
      throw attempt.request().inputs().containsKey(PartKinds.KEY_IGNITION)
          ? otherFormat()
          : noBucket();
    }
    if (!attempt.inputAttribute(PartKinds.KEY_USER_DATA, IgnitionObjectDriver.VERSION).isEmpty()) {
      throw noBucket();
    }
    return Uni.createFrom().item(fetchingScript(attempt));
  }

  private Uni<String> url(PartTry attempt) {
    String path = attempt.input(PartKinds.KEY_IGNITION);
    int seconds =
        Integer.parseInt(
            attempt.inputAttribute(PartKinds.KEY_IGNITION, IgnitionObjectDriver.URL_SECONDS));
    return seconds == 0
        ? Uni.createFrom().item("s3://" + path)
        : calls.presign(attempt.account(), ObjectPath.parse(path), Duration.ofSeconds(seconds));
  }

  private String fetchingScript(PartTry attempt) {
    String chunks = attempt.inputAttribute(PartKinds.KEY_USER_DATA, "chunks");
    String prefix = UserDataDriver.prefix(attempt.input(PartKinds.KEY_USER_DATA));
    return UserData.encoded(
        UserData.fetching(
            prefix,
            Integer.parseInt(chunks),
            attempt.account().scope(),
            calls.settings().endpointOf(SecretBackend.holding(prefix))));
  }

  /** Ignition reads no compressed user data. */
  private static String whole(byte[] data, Params.Instance instance) {
    boolean ignition = IgnitionData.version(data).isPresent();
    if (ignition != (instance.ignition() != null)) {
      throw ignition ? noBucket() : otherFormat();
    }
    return ignition
        ? limited(
            data,
            "set spec.s3Bucket of the AWSCluster, and leave out ignition.storageType in a new template")
        : limited(
            instance.raw().gzip() ? UserData.gzip(data) : data,
            (instance.raw().gzip() ? "" : "set uncompressedUserData to false, or ")
                + "leave out cloudInit.insecureSkipSecretsManager in a new template");
  }

  public static String limited(byte[] userData, String remedy) {
    if (userData.length > UserData.LIMIT) {
      throw AwsFailures.exception(
          Category.INVALID,
          "The bootstrap data has %d bytes, but AWS accepts at most %d bytes of user data: %s"
              .formatted(userData.length, UserData.LIMIT, remedy));
    }
    return UserData.encoded(userData);
  }

  private static CloudException noBucket() {
    return AwsFailures.exception(
        Category.INVALID,
        "Ignition needs a bucket: set spec.s3Bucket of the AWSCluster and replace the Machine, or set"
            + " spec.ignition.storageType to UnencryptedUserData in a new template");
  }

  private static CloudException otherFormat() {
    return AwsFailures.exception(
        Category.INVALID,
        "spec.ignition is set, but the bootstrap data is not in Ignition format: set format to"
            + " ignition in the KubeadmConfig, or leave out spec.ignition in a new template");
  }
}

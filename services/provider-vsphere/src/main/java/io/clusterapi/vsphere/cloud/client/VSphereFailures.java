package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;

/** Classifies the faults of vCenter. */
public final class VSphereFailures {
  private static final Map<String, Category> FAULTS =
      Map.ofEntries(
          Map.entry("ManagedObjectNotFound", Category.NOT_FOUND),
          Map.entry("InvalidLogin", Category.UNAUTHORIZED),
          Map.entry("NotAuthenticated", Category.UNAUTHORIZED),
          Map.entry("NoPermission", Category.UNAUTHORIZED),
          Map.entry("DuplicateName", Category.ALREADY_EXISTS),
          Map.entry("AlreadyExists", Category.ALREADY_EXISTS),
          Map.entry("InvalidPowerState", Category.NOT_YET),
          Map.entry("InvalidState", Category.NOT_YET),
          Map.entry("TaskInProgress", Category.NOT_YET),
          Map.entry("ToolsUnavailable", Category.NOT_YET),
          Map.entry("ResourceInUse", Category.IN_USE),
          Map.entry("RequestCanceled", Category.NOT_YET),
          Map.entry("ConcurrentAccess", Category.NOT_YET),
          Map.entry("HostConnectFault", Category.NOT_YET),
          Map.entry("InsufficientResourcesFault", Category.NO_CAPACITY),
          Map.entry("InsufficientCpuResourcesFault", Category.NO_CAPACITY),
          Map.entry("InsufficientMemoryResourcesFault", Category.NO_CAPACITY),
          Map.entry("NoDiskSpace", Category.NO_CAPACITY),
          Map.entry("InsufficientStorageSpace", Category.QUOTA),
          Map.entry("LicenseExpired", Category.QUOTA),
          Map.entry("NotEnoughLicenses", Category.QUOTA),
          Map.entry("InvalidArgument", Category.INVALID),
          Map.entry("InvalidName", Category.INVALID),
          Map.entry("InvalidDeviceSpec", Category.INVALID),
          Map.entry("InvalidDeviceOperation", Category.INVALID),
          Map.entry("InvalidProperty", Category.INVALID),
          Map.entry("InvalidRequest", Category.INVALID),
          Map.entry("NotSupported", Category.INVALID),
          Map.entry("FileNotFound", Category.INVALID));

  private VSphereFailures() {}

  /** The failure of a call named {@code action}. */
  static CloudException of(String action, Throwable thrown) {
    Throwable failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (failure instanceof CloudException cloud) {
      return cloud;
    }
    if (failure instanceof OperationFailure known) {
      // The credentials are missing, so no call was made.
      return new CloudException(
          new CloudFailure(
              Category.UNAUTHORIZED, known.reason(), known.getMessage(), known.retryAfter()),
          known);
    }
    if (failure instanceof VimFault fault) {
      return fault(action, fault);
    }
    if (failure instanceof SSLException) {
      return CloudException.of(
          Category.UNAUTHORIZED,
          Diagnosis.of("%s: vCenter's certificate is not trusted".formatted(action))
              .fix(
                  "set spec.thumbprint to the certificate's fingerprint, or add the certificate's CA to"
                      + " the provider's trust store"));
    }
    if (failure instanceof ConnectException) {
      return CloudException.of(
          Category.NOT_YET,
          Diagnosis.of("%s: vCenter cannot be reached".formatted(action))
              .fix("check spec.server and the network"));
    }
    return new CloudException(
        new CloudFailure(
            Category.UNKNOWN_OUTCOME,
            "",
            Diagnosis.of(
                    "%s got no answer from vCenter%s"
                        .formatted(action, PlainWords.inBrackets(failure)))
                .meanwhile(
                    "the provider checks whether the call took effect before it tries again"),
            Optional.empty()),
        failure);
  }

  private static CloudException fault(String action, VimFault fault) {
    Optional<Duration> pause =
        fault.status() == 503 ? Optional.of(Duration.ofSeconds(1)) : Optional.empty();
    return new CloudException(
        new CloudFailure(category(fault), fault.name(), action + ": " + fault.getMessage(), pause),
        fault.receipt(),
        null);
  }

  static Category category(VimFault fault) {
    Category known = FAULTS.get(fault.name());
    if (known != null) {
      return known;
    }
    if (fault.status() == 503 || fault.status() == 429) {
      return Category.THROTTLED;
    }
    if (fault.status() == 401 || fault.status() == 403) {
      return Category.UNAUTHORIZED;
    }
    if (fault.status() == 404) {
      return Category.NOT_FOUND;
    }
    // An unknown fault or an internal error: the call may have taken effect.
    return Category.UNKNOWN_OUTCOME;
  }

  public static CloudException exception(Category category, String message) {
    return new CloudException(new CloudFailure(category, "", message, Optional.empty()), null);
  }
}

package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/** Classifies the errors of Azure. */
public final class AzureFailures {
  private static final Pattern QUOTA =
      Pattern.compile(
          "(?i).*(CountLimitReached|QuotaExceeded|InsufficientVCPUQuota)|RoleAssignmentLimitExceeded");
  private static final Set<String> NO_CAPACITY =
      Set.of(
          "AllocationFailed",
          "ZonalAllocationFailed",
          "OverconstrainedAllocationRequest",
          "OverconstrainedZonalAllocationRequest",
          "SkuNotAvailable",
          "SubnetIsFull");

  /** Codes for states that pass by themselves. */
  private static final Set<String> NOT_YET =
      Set.of(
          "AnotherOperationInProgress",
          "RetryableError",
          "RetryableErrorDueToAnotherOperation",
          "ReferencedResourceNotProvisioned",
          "ResourceGroupBeingDeleted",
          // The other network still has the peering with an earlier network of this name.
          "RemotePeeringIsDisconnected",
          // A new identity takes a while to reach all of Azure's directory.
          "PrincipalNotFound",
          "OperationPreempted",
          "CanceledAndSupersededDueToAnotherOperation",
          "StorageAccountOperationInProgress",
          // Two machines chose the same port for SSH; the next try sees the other's rule.
          "RulesUseSameFrontendPortProtocolAndFrontendIPConfig");

  /**
   * Resource Manager's own limits, which stop all calls of a class. Each other 429 comes from the
   * service behind it, and concerns one resource or one action.
   */
  private static final Set<String> OF_ALL_CALLS =
      Set.of("SubscriptionRequestsThrottled", "TenantRequestsThrottled");

  private static final Set<String> REFERENCE =
      Set.of("InvalidResourceReference", "ParentResourceNotFound");

  private static final String CLOSED_REGION_ADVICE =
      " Choose another location for the cluster, or ask Azure support for access to this one";

  private AzureFailures() {}

  /** The failure of a call named {@code action}. */
  static CloudException of(String action, Throwable thrown) {
    Throwable failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (failure instanceof CloudException cloud) {
      return cloud;
    }
    if (failure instanceof OperationFailure operation) {
      // The identity or its Secret is missing, so no call was made.
      return new CloudException(
          new CloudFailure(
              Category.UNAUTHORIZED, "", operation.getMessage(), operation.retryAfter()),
          operation);
    }
    if (failure instanceof ArmFailure arm) {
      return new CloudException(
          new CloudFailure(
              category(arm.status(), arm.code(), arm.getMessage()),
              arm.code(),
              action
                  + ": "
                  + arm.getMessage()
                  + (isClosedRegion(arm.code(), arm.getMessage()) ? CLOSED_REGION_ADVICE : ""),
              arm.retryAfter()),
          arm.receipt(),
          arm);
    }
    return new CloudException(
        new CloudFailure(
            Category.UNKNOWN_OUTCOME,
            "",
            Diagnosis.of(
                    "%s got no answer from Azure%s"
                        .formatted(action, PlainWords.inBrackets(failure)))
                .meanwhile(
                    "the provider checks whether the call took effect before it tries again"),
            Optional.empty()),
        failure);
  }

  /**
   * The failure of a PUT. Its plain NotFound is about a resource that the document names, and does
   * not say that the written one is gone.
   */
  static Throwable ofWrite(Throwable failure) {
    return failure instanceof CloudException cloud && cloud.failure().code().equals("NotFound")
        ? exception(Category.NOT_YET, "NotFound", cloud.failure().message())
        : failure;
  }

  /** For how long a service has throttled the resource of a failed call. */
  static Optional<Duration> findHold(Throwable failure) {
    return failure.getCause() instanceof ArmFailure arm
            && arm.status() == 429
            && !OF_ALL_CALLS.contains(arm.code())
        ? arm.retryAfter()
        : Optional.empty();
  }

  /** The failure of a call that was not made, because its resource is throttled. */
  static CloudException held(String action, Duration time) {
    return new CloudException(
        new CloudFailure(
            Category.THROTTLED,
            "",
            Diagnosis.of(action + ": Azure is throttling requests for this resource")
                .meanwhile("the provider waits"),
            Optional.of(time)),
        null);
  }

  static Category category(int status, String code, String message) {
    if (status == 429) {
      return OF_ALL_CALLS.contains(code) ? Category.THROTTLED : Category.NOT_YET;
    }
    if (isClosedRegion(code, message)) {
      return Category.NO_CAPACITY;
    }
    if (status == 401 || status == 403) {
      return Category.UNAUTHORIZED;
    }
    if (Registration.missing(code)) {
      // A subscription has no resources of a service for which it is not registered.
      return Category.NOT_FOUND;
    }
    // Azure refuses a full quota of cores with the general code OperationNotAllowed.
    if (QUOTA.matcher(code).matches()
        || (message != null && message.contains("exceeding approved"))) {
      return Category.QUOTA;
    }
    if (NO_CAPACITY.contains(code)) {
      return Category.NO_CAPACITY;
    }
    if (NOT_YET.contains(code) || REFERENCE.contains(code)) {
      return Category.NOT_YET;
    }
    if (code.contains("InUse") || code.contains("CannotBeDeleted")) {
      return Category.IN_USE;
    }
    if (status == 412) {
      return Category.ALREADY_EXISTS;
    }
    if (status == 404) {
      return notFound(code);
    }
    if (status == 409) {
      return Category.NOT_YET;
    }
    return status >= 500 || status == 408 ? Category.UNKNOWN_OUTCOME : Category.INVALID;
  }

  /** Azure also uses this code for a login that lacks a second factor. */
  private static boolean isClosedRegion(String code, String message) {
    return code.equals("RequestDisallowedByAzure")
        && message != null
        && message.matches("(?is).*( region|locationineligible).*");
  }

  // If the user has named a missing resource, the value is wrong; otherwise the resource is gone.
  private static Category notFound(String code) {
    return switch (code) {
      case "GalleryImageNotFound",
          "PlatformImageNotFound",
          "ImageNotFound",
          "SubscriptionNotFound",
          "InvalidResourceType" ->
          Category.INVALID;
      default -> Category.NOT_FOUND;
    };
  }

  public static CloudException exception(Category category, String code, String message) {
    return new CloudException(new CloudFailure(category, code, message, Optional.empty()), null);
  }

  /**
   * The failure of a resource whose name is in use. Most names cannot change in a stored object.
   */
  public static CloudException taken(String id, JsonNode found) {
    String cluster = AzureTags.clusterOf(found);
    String owner =
        cluster.isEmpty()
            ? "If that resource is unused, delete it. Otherwise"
            : "That resource was created for a cluster named %s. If that cluster still needs it,"
                .formatted(cluster);
    return exception(
        Category.INVALID,
        "",
        "%s exists and does not belong to this object. %s create this object again with another name for the resource"
            .formatted(id, owner));
  }
}

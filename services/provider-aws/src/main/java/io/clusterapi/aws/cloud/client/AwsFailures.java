package io.clusterapi.aws.cloud.client;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Classifies the error codes of AWS. */
public final class AwsFailures {
  private static final Set<String> THROTTLED =
      Set.of(
          "RequestLimitExceeded",
          "Throttling",
          "ThrottlingException",
          "ThrottledException",
          "TooManyRequestsException",
          "RequestThrottled",
          "EC2ThrottledException",
          "DependencyThrottle",
          "TooManyUpdates",
          "ResourceContention",
          "SlowDown");
  private static final Set<String> UNAUTHORIZED =
      Set.of(
          "UnauthorizedOperation",
          "AuthFailure",
          "AccessDenied",
          "AccessDeniedException",
          "ExpiredToken",
          "ExpiredTokenException",
          "InvalidClientTokenId",
          "InvalidAccessKeyId",
          "InvalidToken",
          "RequestTimeTooSkewed",
          "UnrecognizedClientException",
          "SignatureDoesNotMatch",
          "InvalidSignatureException",
          "MissingAuthenticationToken",
          "OptInRequired",
          "RequestExpired");

  /** The codes of the query protocols, of S3 and of the JSON protocols for wrong keys. */
  private static final Set<String> WRONG_KEYS =
      Set.of(
          "InvalidClientTokenId",
          "SignatureDoesNotMatch",
          "InvalidAccessKeyId",
          "InvalidToken",
          "UnrecognizedClientException",
          "InvalidSignatureException");

  /** How EC2's AuthFailure tells wrong keys from its other meanings. */
  private static final String NOT_VALIDATED =
      "not able to validate the provided access credentials";

  /** A wrong clock gets the codes of a wrong signature. */
  private static final Pattern WRONG_TIME = Pattern.compile("Signature (expired|not yet current)");

  private static final Set<String> IN_USE =
      Set.of(
          "DependencyViolation",
          "DeleteConflict",
          "ResourceInUse",
          "ResourceInUseException",
          "OperationNotPermitted",
          "VPCResourceNotSpecified");
  private static final Set<String> EXISTS =
      Set.of(
          "DuplicateLoadBalancerName",
          "DuplicateTargetGroupName",
          "DuplicateListener",
          "ResourceExistsException",
          "RouteAlreadyExists",
          "InvalidSubnet.Conflict",
          "CidrConflict",
          "InvalidLaunchTemplateName.AlreadyExistsException",
          "Resource.AlreadyAssociated",
          "Resource.AlreadyAttached");

  /**
   * Codes for things that another service does not know yet. Load balancing learns late of subnets,
   * security groups, internet gateways and running instances (InvalidTarget, or InvalidInstance for
   * a classic load balancer). Secrets Manager answers InvalidRequestException while it still
   * deletes a secret of the same name.
   */
  private static final Set<String> NOT_YET =
      Set.of(
          "IncorrectInstanceState",
          "IncorrectState",
          "OperationAborted",
          "RequestTimeout",
          "ScalingActivityInProgress",
          "InvalidState",
          "InvalidSecurityGroupInUse",
          "SubnetNotFound",
          "InvalidSubnet",
          "InvalidSecurityGroup",
          "InvalidTarget",
          "InvalidInstance",
          "Gateway.NotAttached",
          "InvalidRequestException");

  /** Accounts that are new, or new to a region, get the first code for up to some hours. */
  private static final Set<String> QUOTA =
      Set.of(
          "PendingVerification",
          "MaxSpotInstanceCountExceeded",
          "TooManyLoadBalancers",
          "TooManyTargetGroups",
          "TooManyListeners",
          "TooManyBuckets",
          "TooManyTargets",
          "PendingVpcPeeringConnectionLimitExceeded");

  private static final Set<String> NO_CAPACITY =
      Set.of(
          "InsufficientInstanceCapacity",
          "InsufficientAddressCapacity",
          "InsufficientHostCapacity",
          "InsufficientCapacityOnHost",
          "ReservationCapacityExceeded",
          "InsufficientFreeAddressesInSubnet",
          "SpotMaxPriceTooLow",
          "Unsupported.InsufficientCapacity");
  private static final Set<String> NOT_FOUND =
      Set.of(
          "ResourceNotFoundException",
          "ParameterNotFound",
          "NoSuchBucket",
          "NoSuchEntity",
          "NatGatewayNotFound",
          "LoadBalancerNotFound",
          "TargetGroupNotFound",
          "ListenerNotFound");

  /**
   * Codes for missing things that the user has named: the value is wrong, so waiting does not help.
   */
  private static final Set<String> WRONG_REFERENCE =
      Set.of(
          "InvalidAMIID.NotFound",
          "InvalidKeyPair.NotFound",
          "InvalidSnapshot.NotFound",
          "InvalidHostID.NotFound",
          "InvalidCapacityReservationId.NotFound");

  /**
   * Some errors have no code of their own for "not known yet", so the message decides: that of EC2
   * about an instance profile, a route that a late read still showed or a new subnet's IPv6 range,
   * that of load balancing about a VPC, that of EKS about a new role or an update that a late
   * description did not show, that of Auto Scaling about a launch template whose next version drops
   * the spot options.
   */
  private static final Pattern UNKNOWN_YET =
      Pattern.compile(
          "No changes needed|already at the desired|Incompatible launch template|could not be assumed|"
              + "There is no route defined|"
              + "Invalid IAM Instance Profile|assign-ipv6-address-on-creation|launch template .*does not exist|\\b(vpc|subnet|sg|igw|nat|i)-[0-9a-f]+\\b.* (is not found|does not exist)");

  /**
   * EC2 also answers AuthFailure when the address of a NAT gateway is in use, even for a while
   * after the gateway is deleted.
   */
  private static final String NOT_OURS_YET = "permission to access the specified resource";

  /** EC2 also answers AuthFailure for an image that is not shared with the account. */
  private static final String NOT_SHARED = "Not authorized for images";

  /** Auto Scaling has one code for all wrong values. */
  private static final Pattern NO_GROUP_OR_MEMBER =
      Pattern.compile(
          "AutoScalingGroup name not found|Instance Id not found|No Lifecycle Hook found");

  private AwsFailures() {}

  /** The failure of a call named {@code action}. */
  public static CloudException of(String action, Throwable thrown) {
    Throwable failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    Optional<CloudException> classified = classified(failure);
    if (classified.isPresent()) {
      return classified.get();
    }
    if (failure instanceof AwsServiceException service) {
      return service(action, service);
    }
    if (failure instanceof SdkClientException client) {
      String text = String.valueOf(client.getMessage());
      // The SDK has no type or code for missing credentials.
      if (text.contains("credentials")) {
        return exception(
            Category.UNAUTHORIZED,
            "",
            Diagnosis.of(
                    "%s failed, because the provider found no AWS credentials".formatted(action))
                .fix(
                    "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the provider's environment, or give"
                        + " the provider an AWS profile or an IAM role"),
            Optional.empty(),
            failure);
      }
    }
    return exception(
        Category.UNKNOWN_OUTCOME,
        "",
        Diagnosis.of(
                "%s got no response from AWS%s".formatted(action, PlainWords.inBrackets(failure)))
            .meanwhile("the provider checks whether the call took effect before it tries again"),
        Optional.empty(),
        failure);
  }

  /** The code by which AWS refused the keys themselves. Its message may quote the request. */
  static Optional<String> findRefusal(Throwable thrown) {
    return findDetails(thrown)
        .filter(error -> {
          String said = String.valueOf(error.errorMessage());
          return error.errorCode().equals("AuthFailure")
              ? said.contains(NOT_VALIDATED)
              : WRONG_KEYS.contains(error.errorCode()) && !WRONG_TIME.matcher(said).find();
        })
        .map(AwsErrorDetails::errorCode);
  }

  /** Whether AWS no longer takes the session of a role. */
  static boolean endsSession(Throwable thrown) {
    return findRefusal(thrown).isPresent()
        || findDetails(thrown)
            .filter(error -> error.errorCode().startsWith("ExpiredToken"))
            .isPresent();
  }

  private static Optional<AwsErrorDetails> findDetails(Throwable thrown) {
    Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    return failure instanceof AwsServiceException service
        ? Optional.ofNullable(service.awsErrorDetails()).filter(error -> error.errorCode() != null)
        : Optional.empty();
  }

  // The SDK wraps the failure that kept it from getting credentials.
  private static Optional<CloudException> classified(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CloudException cloud) {
        return Optional.of(cloud);
      }
    }
    return Optional.empty();
  }

  private static CloudException service(String action, AwsServiceException failure) {
    String code =
        failure.awsErrorDetails() == null || failure.awsErrorDetails().errorCode() == null
            ? "HTTP " + failure.statusCode()
            : failure.awsErrorDetails().errorCode();
    String said = failure.awsErrorDetails() == null ? "" : failure.awsErrorDetails().errorMessage();
    Category category = category(code, failure.statusCode(), said == null ? "" : said);
    Optional<Duration> retryAfter =
        failure.awsErrorDetails() == null || failure.awsErrorDetails().sdkHttpResponse() == null
            ? Optional.empty()
            : failure
                .awsErrorDetails()
                .sdkHttpResponse()
                .firstMatchingHeader("Retry-After")
                .flatMap(AwsFailures::seconds);
    return new CloudException(
        new CloudFailure(category, code, action + ": " + said, retryAfter),
        new Receipt(failure.statusCode(), Map.of())
            .with("request-id", failure.requestId())
            .with("x-amz-id-2", failure.extendedRequestId()),
        failure);
  }

  /**
   * @param said the message, which decides when the code is ambiguous
   */
  static Category category(String code, int status, String said) {
    Category category = category(code, status);
    if (code.equals("ValidationError") && NO_GROUP_OR_MEMBER.matcher(said).find()) {
      return Category.NOT_FOUND;
    }
    if (category == Category.INVALID && UNKNOWN_YET.matcher(said).find()) {
      return Category.NOT_YET;
    }
    if (code.equals("AuthFailure") && said.contains(NOT_OURS_YET)) {
      return Category.IN_USE;
    }
    return code.equals("AuthFailure") && said.contains(NOT_SHARED) ? Category.INVALID : category;
  }

  private static Category category(String code, int status) {
    if (THROTTLED.contains(code) || status == 429) {
      return Category.THROTTLED;
    }
    if (UNAUTHORIZED.contains(code)) {
      return Category.UNAUTHORIZED;
    }
    if (WRONG_REFERENCE.contains(code)) {
      return Category.INVALID;
    }
    if (NOT_FOUND.contains(code) || code.endsWith(".NotFound") || code.endsWith(".Unknown")) {
      return Category.NOT_FOUND;
    }
    if (code.equals("IdempotentInstanceTerminated")) {
      // The instance of this token was terminated before the provider received its identifier.
      return Category.ENDED;
    }
    if (code.equals("IdempotentParameterMismatch")) {
      return Category.TOKEN_USED;
    }
    if (IN_USE.contains(code) || code.endsWith(".InUse")) {
      return Category.IN_USE;
    }
    if (EXISTS.contains(code) || code.endsWith(".Duplicate") || code.endsWith("AlreadyExists")) {
      return Category.ALREADY_EXISTS;
    }
    if (NO_CAPACITY.contains(code)) {
      return Category.NO_CAPACITY;
    }
    if (QUOTA.contains(code) || code.matches(".*LimitExceeded(Exception)?")) {
      return Category.QUOTA;
    }
    if (NOT_YET.contains(code)) {
      return Category.NOT_YET;
    }
    return status >= 500 ? Category.UNKNOWN_OUTCOME : Category.INVALID;
  }

  private static Optional<Duration> seconds(String header) {
    try {
      return Optional.of(Duration.ofSeconds(Long.parseLong(header.trim())));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  static CloudException exception(
      Category category,
      String code,
      String message,
      Optional<Duration> retryAfter,
      Throwable cause) {
    return new CloudException(new CloudFailure(category, code, message, retryAfter), cause);
  }

  static CloudException exception(
      Category category,
      String code,
      Diagnosis diagnosis,
      Optional<Duration> retryAfter,
      Throwable cause) {
    return new CloudException(new CloudFailure(category, code, diagnosis, retryAfter), cause);
  }

  public static CloudException exception(Category category, String message) {
    return exception(category, "", message, Optional.empty(), null);
  }
}

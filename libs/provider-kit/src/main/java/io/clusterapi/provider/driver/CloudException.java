package io.clusterapi.provider.driver;

import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.operation.Receipt;

/** Carries a {@link CloudFailure} from the cloud's client to the driver, which may interpret it. */
public final class CloudException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient CloudFailure failure;
  private final transient Receipt receipt;

  public CloudException(CloudFailure failure, Throwable cause) {
    this(failure, cause instanceof CloudException cloud ? cloud.receipt : Receipt.NONE, cause);
  }

  public CloudException(CloudFailure failure, Receipt receipt, Throwable cause) {
    super(failure.message(), cause);
    this.failure = failure;
    this.receipt = receipt;
  }

  /** The failure as a support bundle shows it. */
  public FailedCall asCall(String action) {
    return new FailedCall(action, failure.code(), failure.message(), receipt);
  }

  public CloudFailure failure() {
    return failure;
  }

  /** Whether this is a failure of the given category. */
  public static boolean is(Throwable failure, CloudFailure.Category category) {
    return failure instanceof CloudException cloud && cloud.failure().category() == category;
  }
}

package io.clusterapi.aws.cloud.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.operation.OperationFailure.Kind;
import io.clusterapi.provider.driver.CloudFailure.Category;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;

class AwsFailuresTest {

  @ParameterizedTest
  @CsvSource({
    "RequestLimitExceeded, 503, THROTTLED",
    "ThrottlingException, 400, THROTTLED",
    "DependencyViolation, 400, IN_USE",
    "DeleteConflict, 409, IN_USE",
    "InvalidVpcID.NotFound, 400, NOT_FOUND",
    "LoadBalancerNotFound, 400, NOT_FOUND",
    "NatGatewayNotFound, 400, NOT_FOUND",
    "InvalidAMIID.NotFound, 400, INVALID",
    "VpcLimitExceeded, 400, QUOTA",
    "InstanceLimitExceeded, 400, QUOTA",
    "PendingVerification, 400, QUOTA",
    "MaxSpotInstanceCountExceeded, 400, QUOTA",
    "InsufficientInstanceCapacity, 500, NO_CAPACITY",
    "SpotMaxPriceTooLow, 400, NO_CAPACITY",
    "AuthFailure, 401, UNAUTHORIZED",
    "InvalidPermission.Duplicate, 400, ALREADY_EXISTS",
    "InvalidSubnet.Conflict, 400, ALREADY_EXISTS",
    "IncorrectInstanceState, 400, NOT_YET",
    "SubnetNotFound, 400, NOT_YET",
    "InvalidSubnet, 400, NOT_YET",
    "InvalidSecurityGroup, 400, NOT_YET",
    "InvalidRequestException, 400, NOT_YET",
    "InvalidTarget, 400, NOT_YET",
    "InvalidInstance, 400, NOT_YET",
    "Gateway.NotAttached, 400, NOT_YET",
    "InvalidNetworkInterface.InUse, 400, IN_USE",
    "LimitExceededException, 400, QUOTA",
    "DependencyThrottle, 400, THROTTLED",
    "IdempotentInstanceTerminated, 400, ENDED",
    "InternalError, 500, UNKNOWN_OUTCOME",
    "IdempotentParameterMismatch, 400, TOKEN_USED",
    "InvalidParameterValue, 400, INVALID",
  })
  void codesOfAwsHaveOneMeaning(String code, int status, Category category) {
    assertThat(AwsFailures.category(code, status, "")).isEqualTo(category);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "ValidationError; The VPC ID 'vpc-0a1b2c' is not found; NOT_YET",
        "InvalidParameterValue; Invalid IAM Instance Profile name; NOT_YET",
        "InvalidParameterValue; There is no route defined for '0.0.0.0/0'; NOT_YET",
        "InvalidParameterValue; The subnet 'subnet-0a1b' does not exist; NOT_YET",
        "ValidationError; The load balancer name 'a-b' is too long; INVALID",
        "AuthFailure; You do not have permission to access the specified resource.; IN_USE",
        "AuthFailure; Not authorized for images: [ami-0a1b2c]; INVALID",
        "AuthFailure; AWS was not able to validate the provided access credentials; UNAUTHORIZED",
      })
  void whereTheCodeLeavesItOpenTheWordsCount(String code, String said, Category category) {
    assertThat(AwsFailures.category(code, 400, said)).isEqualTo(category);
  }

  @Test
  void afterALostConnectionTheOutcomeIsUnknown() {
    var failure = AwsFailures.of("CreateVpc", SdkClientException.create("Connection reset"));
    assertThat(failure.failure().category()).isEqualTo(Category.UNKNOWN_OUTCOME);
    assertThat(failure.failure().asFailure().kind()).isEqualTo(Kind.TRANSIENT);
  }

  @Test
  void missingCredentialsAreReportedAndRetriedSlowly() {
    var failure =
        AwsFailures.of(
            "CreateVpc", SdkClientException.create("Unable to load credentials from any provider"));
    assertThat(failure.failure().category()).isEqualTo(Category.UNAUTHORIZED);
    assertThat(failure.failure().asFailure().getMessage()).contains("AWS_ACCESS_KEY_ID");
    assertThat(failure.failure().asFailure().retryAfter()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "AuthFailure, AWS was not able to validate the provided access credentials, true",
    "InvalidClientTokenId, The security token included in the request is invalid., true",
    "InvalidSignatureException, The request signature we calculated does not match, true",
    "SignatureDoesNotMatch, Signature expired: 20300101T000000Z is now earlier than, false",
    "AuthFailure, Not authorized for images: [ami-0a1b2c], false",
    "UnauthorizedOperation, You are not authorized to perform this operation., false",
    "AccessDenied, User is not authorized to perform: sts:AssumeRole, false",
    "ExpiredToken, The security token included in the request is expired, false"
  })
  void onlyWrongKeysAreRefusedCredentials(String code, String said, boolean refused) {
    AwsErrorDetails details = AwsErrorDetails.builder().errorCode(code).errorMessage(said).build();
    Throwable failure = AwsServiceException.builder().awsErrorDetails(details).build();
    assertThat(AwsFailures.findRefusal(failure).isPresent()).isEqualTo(refused);
  }
}

package io.clusterapi.aws.cloud.client;

import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.provider.driver.CloudCallLog;
import java.util.Map;
import software.amazon.awssdk.awscore.AwsExecutionAttribute;
import software.amazon.awssdk.awscore.AwsResponse;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;

/** Passes each call of the SDK's clients to {@link CloudCallLog}. */
final class CallLogInterceptor implements ExecutionInterceptor {
  private static final ExecutionAttribute<CloudCallLog> LOG =
      new ExecutionAttribute<>("capi-call-log");

  @Override
  public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
    attributes.putAttribute(
        LOG,
        new CloudCallLog(
            attributes.getAttribute(SdkExecutionAttribute.SERVICE_NAME)
                + " "
                + attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME)
                + " in "
                + attributes.getAttribute(AwsExecutionAttribute.AWS_REGION)));
  }

  @Override
  public void afterExecution(Context.AfterExecution context, ExecutionAttributes attributes) {
    String id =
        context.response() instanceof AwsResponse response && response.responseMetadata() != null
            ? response.responseMetadata().requestId()
            : null;
    attributes.getAttribute(LOG).answered(receipt(context.httpResponse().statusCode(), id));
  }

  @Override
  public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
    CloudCallLog log = attributes.getAttribute(LOG);
    if (context.exception() instanceof AwsServiceException rejection) {
      log.answered(receipt(rejection.statusCode(), rejection.requestId()));
    } else {
      log.failed(context.exception());
    }
  }

  /** The SDK calls a missing ID "UNKNOWN". */
  private static Receipt receipt(int status, String id) {
    return new Receipt(status, Map.of()).with("request-id", "UNKNOWN".equals(id) ? null : id);
  }
}

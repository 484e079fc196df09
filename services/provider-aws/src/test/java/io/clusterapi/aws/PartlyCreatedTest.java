package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.NotCreated;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The API accepts another region only while a cluster is known to have no resources. */
class PartlyCreatedTest extends OnSimulator<AwsFixture> {
  private static final Fault NO_ADDRESSES = quota("elastic-ip", 0);

  PartlyCreatedTest() {
    super(new AwsFixture());
  }

  @Test
  void aVpcWhoseSecondCallIsRejectedCountsAsCreatedAlsoAfterARestart() {
    ProviderRun run = run(AwsFixture.oneZone(), AwsFixture.template());
    faults(NO_ADDRESSES, rejected("ec2:ModifyVpcAttribute"));

    run.during(Duration.ofMinutes(1));

    assertThat(count("vpc")).isEqualTo(1);
    assertThat(notCreated(run)).isEmpty();
    run.restart();
    faults(NO_ADDRESSES, rejected("ec2:DescribeVpcs"));
    run.during(Duration.ofMinutes(6));
    assertThat(notCreated(run)).isEmpty();
    run.restart();
    // The search no longer shows the VPC, so the deletion needs the stored identifier.
    faults(
        new Fault(
            "ec2:DescribeVpcs", Fault.Kind.STALE, null, 0, null, 100_000, null, null, null, null));
    run.delete();
  }

  @Test
  void aVpcWhoseAnswerWasLostCountsAsCreatedWhileTheSearchIsRejected() {
    ProviderRun run = run(AwsFixture.oneZone(), AwsFixture.template());
    faults(NO_ADDRESSES, once("ec2:CreateVpc", Fault.Kind.FAIL_AFTER));
    run.until("the VPC exists", () -> count("vpc") == 1);
    faults(NO_ADDRESSES, rejected("ec2:DescribeVpcs"));

    run.during(Duration.ofMinutes(1));

    assertThat(notCreated(run)).isEmpty();
    faults();
    run.delete();
  }

  @Test
  void aVpcThatWasNeverCreatedCountsAsNotCreatedAgainAfterALostCallAndARestart() {
    ProviderRun run = run(AwsFixture.oneZone(), AwsFixture.template());
    faults(NO_ADDRESSES, quota("vpc", 0), once("ec2:CreateVpc", Fault.Kind.FAIL_BEFORE));
    run.during(Duration.ofMinutes(2));
    assertThat(notCreated(run)).contains("All");

    run.restart();
    run.during(Duration.ofMinutes(2));

    assertThat(notCreated(run)).contains("All");
  }

  private static Optional<String> notCreated(ProviderRun run) {
    return Marks.annotation(run.clusterObject(), NotCreated.ANNOTATION);
  }

  private static Fault quota(String type, int limit) {
    return new Fault(null, Fault.Kind.QUOTA, null, 0, null, 0, null, null, type, limit);
  }

  private static Fault rejected(String call) {
    return new Fault(
        call, Fault.Kind.ERROR, null, 0, null, 0, 400, "InvalidParameterValue", null, null);
  }
}

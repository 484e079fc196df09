package io.clusterapi.aws;

import io.clusterapi.provider.contract.BootFailureContract;

class AwsBootFailureTest extends BootFailureContract {
  AwsBootFailureTest() {
    super(new AwsFixture(), "ec2:GetConsoleOutput", "/opt/missing/setup: No such file");
  }
}

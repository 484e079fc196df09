package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.GpuDeviceInfo;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/** Looks up the resources of an instance type. A type that is not offered has no attributes. */
public final class CapacityDriver extends LookedUpDriver {
  private final AwsCalls calls;

  public CapacityDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return Capacity.KIND;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Capacity.Size.class).name()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    return InstanceTypes.find(calls, attempt.account(), name)
        .map(type ->
            PartOutcome.ready(
                name, type.map(found -> capacity(found).attributes()).orElse(Map.of())));
  }

  private static Capacity capacity(InstanceTypeInfo type) {
    int gpus =
        type.gpuInfo() == null
            ? 0
            : type.gpuInfo().gpus().stream()
                .filter(gpu -> "NVIDIA".equals(gpu.manufacturer()))
                .mapToInt(GpuDeviceInfo::count)
                .sum();
    return new Capacity(
        type.vCpuInfo().defaultVCpus(),
        type.memoryInfo().sizeInMiB(),
        gpus,
        type.processorInfo().supportedArchitecturesAsStrings().contains("arm64")
            ? "arm64"
            : "amd64");
  }
}

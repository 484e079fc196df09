package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.driver.Recent;
import io.smallrye.mutiny.Uni;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/**
 * Finds the machine image: the one named, else the newest for the Kubernetes version and processor.
 */
public final class ImageDriver extends LookedUpDriver {
  private static final int KEPT = 1_000;

  private final AwsCalls calls;
  private final boolean suggestsVersions;

  /** Processor architectures by region and instance type; they never change. */
  private final Map<String, String> processors = Collections.synchronizedMap(new Recent<>(KEPT));

  public ImageDriver(AwsCalls calls) {
    this(calls, false);
  }

  private ImageDriver(AwsCalls calls, boolean suggestsVersions) {
    this.calls = calls;
    this.suggestsVersions = suggestsVersions;
  }

  /** Also lists other versions, which would cost too much at each retry of a waiting machine. */
  public static ImageDriver forCheck(AwsCalls calls) {
    return new ImageDriver(calls, true);
  }

  @Override
  public String kind() {
    return PartKinds.IMAGE;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    Params.Image image = attempt.parameters(Params.Image.class);
    if (image.id() != null && !image.id().isEmpty()) {
      return Uni.createFrom().item(Optional.of(image.id()));
    }
    if (image.version().isEmpty()) {
      throw CloudException.of(
          Category.INVALID,
          nameImageField(
              Diagnosis.of("Cannot look up a machine image without a Kubernetes version")
                  .fix("declare the version, or set"),
              attempt,
              ""));
    }
    return architecture(attempt, image.type())
        .flatMap(cpu ->
            image.eksFamily() == null
                ? newest(attempt, image, cpu)
                : recommended(attempt, image, cpu));
  }

  /** The image that EKS recommends for the minor version. */
  private Uni<Optional<String>> recommended(PartTry attempt, Params.Image image, String cpu) {
    String name = eksParameter(image, cpu);
    return LimitedCalls.absentIfUnknown(calls.readParameter(attempt.account(), name))
        .onItem()
        .ifNull()
        .failWith(() ->
            CloudException.of(
                Category.NOT_YET,
                nameImageField(
                    Diagnosis.of(
                            "Found no EKS image under the SSM parameter %s in %s"
                                .formatted(name, attempt.account().scope()))
                        .fix("choose another version or set"),
                    attempt,
                    "")))
        .map(Optional::of);
  }

  static String eksParameter(Params.Image image, String cpu) {
    return "/aws/service/eks/optimized-ami/%s/amazon-linux-2023/%s/%s/recommended/image_id"
        .formatted(
            EksVersion.parse(image.version()).map(EksVersion::toString).orElse(image.version()),
            cpu,
            image.eksFamily().endsWith("GPU") ? "nvidia" : "standard");
  }

  static String architectureOf(InstanceTypeInfo type) {
    return type.processorInfo().supportedArchitecturesAsStrings().stream()
        .filter(cpu -> cpu.equals("x86_64") || cpu.equals("arm64"))
        .findFirst()
        .orElse("x86_64");
  }

  /** Whether the machine is a bastion. The AWSCluster chooses its image. */
  private static boolean ofBastion(PartTry attempt) {
    return Set.of("AWSCluster", "AWSManagedControlPlane").contains(attempt.owner().kind());
  }

  /** The path of an AWSMachine's field, or of the same field in an AWSMachinePool. */
  private static String field(PartTry attempt, String name) {
    return (attempt.owner().kind().equals("AWSMachinePool") ? "spec.awsLaunchTemplate." : "spec.")
        + name;
  }

  /** Where the user can name an image. An AWSMachine cannot change. */
  private static Diagnosis nameImageField(Diagnosis diagnosis, PartTry attempt, String rest) {
    return ofBastion(attempt)
        ? diagnosis.naming("spec.bastion.ami", false, rest)
        : diagnosis.naming(
            field(attempt, "ami.id"), attempt.owner().kind().equals("AWSMachine"), rest);
  }

  private Uni<String> architecture(PartTry attempt, String type) {
    String place = attempt.account().scope() + "/" + type;
    String known = processors.get(place);
    if (known != null) {
      return Uni.createFrom().item(known);
    }
    return InstanceTypes.find(calls, attempt.account(), type)
        .map(found -> {
          if (found.isEmpty()) {
            throw CloudException.of(
                Category.INVALID,
                Diagnosis.at(
                    ofBastion(attempt)
                        ? "spec.bastion.instanceType"
                        : field(attempt, "instanceType"),
                    "%s is not offered in %s".formatted(type, attempt.account().scope())));
          }
          return architectureOf(found.get());
        })
        .invoke(processor -> processors.put(place, processor));
  }

  private Uni<Optional<String>> newest(PartTry attempt, Params.Image image, String cpu) {
    ImageSearch search = new ImageSearch(calls, attempt.account(), image);
    return search
        .find(image.version(), cpu)
        .flatMap(found -> {
          if (!found.isEmpty()) {
            return Uni.createFrom().item(Optional.of(found.getFirst().imageId()));
          }
          Diagnosis problem =
              Diagnosis.of(
                      "Expected a %s image of owner %s named %s, found none in %s"
                          .formatted(
                              cpu,
                              image.owner(),
                              search.namePattern(image.version()),
                              attempt.account().scope()))
                  .fix("publish one or set");
          Uni<String> suggestion =
              suggestsVersions ? search.suggestVersions(cpu) : Uni.createFrom().item("");
          return suggestion.flatMap(text ->
              Uni.createFrom()
                  .failure(
                      CloudException.of(Category.NOT_YET, nameImageField(problem, attempt, text))));
        });
  }
}

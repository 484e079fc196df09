package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.Image;

/** Lists AMIs with the calls that the creation of an instance needs anyway. */
public final class AwsImageSource implements ImageSource {
  private final AwsCalls calls;

  /** By region and instance type; they never change. */
  private final Map<String, String> processors = Collections.synchronizedMap(new Recent<>(1_000));

  public AwsImageSource(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public Uni<Found> list(ImageQuery query) {
    Params.Image image = query.parameters(Params.Image.class);
    Account account = query.account();
    if (!query.pinnable()) {
      return byId(account, image.id()).map(found -> toFound(image.id(), found, _ -> true));
    }
    return architecture(account, image.type())
        .flatMap(cpu ->
            image.eksFamily() == null ? search(account, image, cpu) : ofEks(account, image, cpu));
  }

  /** Unlike the parameter ImageId, a filter does not fail for an image that is gone. */
  private Uni<List<Image>> byId(Account account, String id) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeImages " + id,
            ec2 ->
                ec2.describeImages(r ->
                    r.includeDeprecated(true)
                        .filters(
                            AwsCalls.filter("image-id", id),
                            AwsCalls.filter("state", "available"))))
        .map(answer -> answer.images());
  }

  /** A deprecated image still boots, but only its owner's search finds it. */
  private Uni<Found> search(Account account, Params.Image image, String cpu) {
    ImageSearch search = new ImageSearch(calls, account, image);
    String name = search.namePattern(image.version());
    String key = String.join("/", image.owner(), name, cpu);
    return search
        .describe(image.owner(), name, true, cpu)
        .flatMap(all -> {
          if (all.stream().allMatch(one -> one.deprecationTime() == null)) {
            return Uni.createFrom().item(toFound(key, all, _ -> true));
          }
          return search
              .find(image.version(), cpu)
              .map(offered -> {
                Set<String> ids = offered.stream().map(Image::imageId).collect(Collectors.toSet());
                return toFound(key, all, one -> ids.contains(one.imageId()));
              });
        });
  }

  /** The parameter names only the recommended image. Earlier ones differ in their name's date. */
  private Uni<Found> ofEks(Account account, Params.Image image, String cpu) {
    String parameter = ImageDriver.eksParameter(image, cpu);
    return LimitedCalls.absentIfUnknown(calls.readParameter(account, parameter))
        .flatMap(id -> id == null ? Uni.createFrom().item(List.<Image>of()) : byId(account, id))
        .flatMap(found -> {
          if (found.isEmpty()) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                "The SSM parameter %s does not refer to an available image".formatted(parameter));
          }
          Image recommended = found.getFirst();
          return new ImageSearch(calls, account, image)
              .describe(
                  recommended.ownerId(),
                  recommended.name().replaceFirst("-v\\d{8}$", "-v*"),
                  true,
                  cpu)
              .map(all ->
                  toFound(
                      parameter,
                      all,
                      one -> one.creationDate().compareTo(recommended.creationDate()) <= 0));
        });
  }

  private Uni<String> architecture(Account account, String type) {
    String place = account.scope() + "/" + type;
    String known = processors.get(place);
    if (known != null) {
      return Uni.createFrom().item(known);
    }
    return InstanceTypes.find(calls, account, type)
        .map(found ->
            found
                .map(ImageDriver::architectureOf)
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.INVALID,
                        "The instance type %s is not offered in %s"
                            .formatted(type, account.scope()))))
        .invoke(processor -> processors.put(place, processor));
  }

  private static Found toFound(String key, List<Image> images, Predicate<Image> offered) {
    return new Found(
        key,
        images.stream()
            .map(image ->
                new CloudImage(
                    image.imageId(),
                    Objects.requireNonNullElse(image.name(), image.imageId()),
                    image.creationDate() == null ? null : Instant.parse(image.creationDate()),
                    offered.test(image)))
            .toList());
  }
}

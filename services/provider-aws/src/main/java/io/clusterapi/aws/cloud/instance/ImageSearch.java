package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.provider.check.OptionalRead;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.ec2.model.Image;

/** Searches the images that match a machine's lookup fields. */
public record ImageSearch(AwsCalls calls, Account account, Params.Image image) {
  private static final Pattern VERSION = Pattern.compile("(?<![\\d.])1\\.\\d\\d\\.\\d+");

  String namePattern(String version) {
    return image.namePattern(version);
  }

  /** The newest image comes first. */
  Uni<List<Image>> find(String version, String... architectures) {
    return describe(image.owner(), namePattern(version), false, architectures);
  }

  Uni<List<Image>> describe(
      String owner, String name, boolean deprecated, String... architectures) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeImages " + name,
            ec2 ->
                ec2.describeImages(r ->
                    r.owners(owner)
                        .includeDeprecated(deprecated ? true : null)
                        .filters(
                            AwsCalls.filter("name", name),
                            AwsCalls.filter("architecture", architectures),
                            AwsCalls.filter("state", "available"),
                            AwsCalls.filter("virtualization-type", "hvm"))))
        .map(answer ->
            answer.images().stream()
                .sorted(Comparator.comparing(Image::creationDate).reversed())
                .toList());
  }

  /** The images for the machine's version, described for users. Empty if the search fails. */
  public Uni<List<String>> listCandidates() {
    return OptionalRead.orElse(find(image.version(), "x86_64", "arm64"), List.<Image>of())
        .map(all ->
            all.stream()
                .map(one ->
                    "%s (%s, %s)".formatted(one.imageId(), one.name(), one.architectureAsString()))
                .toList());
  }

  /** A further sentence with the nearest versions that have an image; empty if none is known. */
  Uni<String> suggestVersions(String architecture) {
    return OptionalRead.orElse(find("*", architecture), List.<Image>of())
        .map(all ->
            all.stream()
                .flatMap(one -> VERSION.matcher(one.name()).results().limit(1))
                .map(MatchResult::group)
                .sorted(Alternatives.nearestTo(image.version())))
        .map(versions -> Alternatives.describe(". Images exist for the versions ", versions));
  }
}

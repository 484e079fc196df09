package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.FargateParts;
import io.clusterapi.aws.planning.FargateParts.Profile;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.eks.model.FargateProfile;
import software.amazon.awssdk.services.eks.model.FargateProfileSelector;
import software.amazon.awssdk.services.eks.model.FargateProfileStatus;

/**
 * Keeps a Fargate profile. A cluster creates or deletes one at a time: EKS refuses the others,
 * which are tried again. The identifier is the ARN.
 */
final class FargateProfileDriver extends EksDriver {

  FargateProfileDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return FargateParts.KIND;
  }

  private Uni<FargateProfile> describe(Account account, Profile profile) {
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeFargateProfile " + profile.name(),
            eks ->
                eks.describeFargateProfile(
                    r -> r.clusterName(profile.cluster()).fargateProfileName(profile.name())))
        .map(answer -> answer.fargateProfile());
  }

  /** Fails as for an unknown profile if another one has taken the name. */
  private Uni<FargateProfile> describe(Account account, Profile profile, String arn) {
    return describe(account, profile)
        .invoke(found -> {
          if (!found.fargateProfileArn().equals(arn)) {
            throw AwsFailures.exception(
                Category.NOT_FOUND, "Fargate profile " + arn + " was not found in AWS");
          }
        });
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(
            describe(attempt.account(), attempt.parameters(Profile.class)))
        .map(found ->
            Optional.ofNullable(found)
                .filter(profile -> isMine(profile.tags(), attempt))
                .map(FargateProfile::fargateProfileArn));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Profile wanted = attempt.parameters(Profile.class);
    List<FargateProfileSelector> selectors =
        wanted.selectors().stream()
            .map(selector ->
                FargateProfileSelector.builder()
                    .namespace(selector.namespace())
                    .labels(selector.labels())
                    .build())
            .toList();
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateFargateProfile " + wanted.name() + " (spec.profileName)",
            eks ->
                eks.createFargateProfile(r ->
                    r.clusterName(wanted.cluster())
                        .fargateProfileName(wanted.name())
                        .podExecutionRoleArn(attempt.input(FargateParts.KEY_ROLE))
                        .subnets(wanted.subnets())
                        .selectors(selectors)
                        .tags(wanted.tags())))
        .map(answer -> answer.fargateProfile().fargateProfileArn());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Profile wanted = attempt.parameters(Profile.class);
    return describe(attempt.account(), wanted, id)
        .call(found -> tag(calls, attempt, id, found.tags(), wanted.tags()))
        .map(found -> new PartOutcome(id, found.status() == FargateProfileStatus.ACTIVE, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    Profile profile = attempt.parameters(Profile.class);
    return describe(attempt.account(), profile, id)
        .call(found ->
            found.status() == FargateProfileStatus.DELETING
                ? Uni.createFrom().voidItem()
                : calls.eks(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteFargateProfile " + profile.name(),
                    eks ->
                        eks.deleteFargateProfile(r ->
                            r.clusterName(profile.cluster()).fargateProfileName(profile.name()))))
        .replaceWith(PartOutcome.going(id));
  }

  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    return describe(account, AwsCalls.applied(part, Profile.class).orElseThrow(), part.id())
        .map(found -> sighting(part.id(), found));
  }

  private static Sighting sighting(String id, FargateProfile found) {
    return switch (found.status()) {
      case ACTIVE -> Sighting.of(id, Presence.READY, Map.of());
      case CREATE_FAILED, DELETE_FAILED ->
          Sighting.broken(
              id,
              "FargateProfileFailed",
              "Fargate profile %s is %s"
                      .formatted(found.fargateProfileName(), found.statusAsString())
                  + Stream.ofNullable(found.health())
                      .flatMap(health -> health.issues().stream())
                      .map(issue -> ": " + issue.message())
                      .limit(3)
                      .collect(Collectors.joining()));
      default -> Sighting.of(id, Presence.PENDING, Map.of());
    };
  }
}

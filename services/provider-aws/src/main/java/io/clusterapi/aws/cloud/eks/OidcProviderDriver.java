package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.iam.model.Tag;

/**
 * The OIDC provider in IAM for the service accounts of an EKS cluster. IAM fetches the issuer's
 * thumbprint itself.
 */
final class OidcProviderDriver implements PartDriver {
  private final AwsCalls calls;

  OidcProviderDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return EksKinds.OIDC_PROVIDER;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String issuer =
        attempt.parameters(EksParams.OidcProvider.class).issuer().replaceFirst("^https://", "");
    return calls
        .accountId(attempt.account())
        .map(account ->
            "arn:%s:iam::%s:oidc-provider/%s"
                .formatted(Regions.partition(attempt.account().scope()), account, issuer))
        .flatMap(arn ->
            LimitedCalls.absentIfUnknown(readTags(attempt, arn))
                .map(found ->
                    Optional.of(arn)
                        .filter(
                            _ -> found != null && EksDriver.isMine(IamTags.map(found), attempt))));
  }

  private Uni<List<Tag>> readTags(PartTry attempt, String arn) {
    return calls
        .iam(
            attempt.account(),
            AwsCalls.READ,
            "GetOpenIDConnectProvider " + arn,
            iam -> iam.getOpenIDConnectProvider(r -> r.openIDConnectProviderArn(arn)))
        .map(answer -> answer.tags());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    EksParams.OidcProvider wanted = attempt.parameters(EksParams.OidcProvider.class);
    List<Tag> tags = IamTags.list(wanted.tags());
    return calls
        .iam(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateOpenIDConnectProvider " + wanted.issuer(),
            iam ->
                iam.createOpenIDConnectProvider(
                    r -> r.url(wanted.issuer()).clientIDList("sts.amazonaws.com").tags(tags)))
        .map(answer -> answer.openIDConnectProviderArn());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String arn) {
    return readOwnTags(attempt, arn)
        .call(found ->
            IamTags.apply(
                attempt,
                found,
                attempt.parameters(EksParams.OidcProvider.class).tags(),
                keys ->
                    calls.iam(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "UntagOpenIDConnectProvider " + arn,
                        iam ->
                            iam.untagOpenIDConnectProvider(
                                r -> r.openIDConnectProviderArn(arn).tagKeys(keys))),
                tags ->
                    calls.iam(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "TagOpenIDConnectProvider " + arn,
                        iam ->
                            iam.tagOpenIDConnectProvider(
                                r -> r.openIDConnectProviderArn(arn).tags(tags)))))
        .replaceWith(PartOutcome.ready(arn, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String arn) {
    return readOwnTags(attempt, arn)
        .chain(() ->
            calls.iam(
                attempt.account(),
                AwsCalls.WRITE,
                "DeleteOpenIDConnectProvider " + arn,
                iam -> iam.deleteOpenIDConnectProvider(r -> r.openIDConnectProviderArn(arn))))
        .replaceWith(PartOutcome.gone());
  }

  /** Anybody's provider for the same issuer has the same ARN. */
  private Uni<List<Tag>> readOwnTags(PartTry attempt, String arn) {
    return readTags(attempt, arn)
        .invoke(found -> {
          if (!EksDriver.isMine(IamTags.map(found), attempt)) {
            throw AwsFailures.exception(
                Category.ENDED,
                "The OIDC provider " + arn + " does not have this object's ownership tag");
          }
        });
  }
}

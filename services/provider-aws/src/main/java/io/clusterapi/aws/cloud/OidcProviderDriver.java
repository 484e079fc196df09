package io.clusterapi.aws.cloud;

import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.Regions;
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
  public Uni<Optional<String>> find(PartTry attempt) {
    String issuer =
        attempt.parameters(EksParams.OidcProvider.class).issuer().replaceFirst("^https://", "");
    return calls
        .accountId(attempt.account())
        .map(
            account ->
                "arn:%s:iam::%s:oidc-provider/%s"
                    .formatted(Regions.partition(attempt.account().scope()), account, issuer))
        .flatMap(
            arn ->
                LimitedCalls.absentIfUnknown(
                        calls.iam(
                            attempt.account(),
                            AwsCalls.READ,
                            "GetOpenIDConnectProvider " + issuer,
                            iam ->
                                iam.getOpenIDConnectProvider(r -> r.openIDConnectProviderArn(arn))))
                    .map(
                        found ->
                            Optional.of(arn)
                                .filter(
                                    any ->
                                        found != null
                                            && found
                                                .tags()
                                                .contains(
                                                    tag(
                                                        AwsTags.OWNER_UID,
                                                        attempt.owner().mark())))));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    EksParams.OidcProvider wanted = attempt.parameters(EksParams.OidcProvider.class);
    List<Tag> tags =
        wanted.tags().entrySet().stream()
            .map(entry -> tag(entry.getKey(), entry.getValue()))
            .toList();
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

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String arn) {
    return Uni.createFrom().item(PartOutcome.ready(arn, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String arn) {
    return calls
        .iam(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteOpenIDConnectProvider " + arn,
            iam -> iam.deleteOpenIDConnectProvider(r -> r.openIDConnectProviderArn(arn)))
        .replaceWith(PartOutcome.gone());
  }
}

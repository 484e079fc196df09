package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.ConfigStatus;
import software.amazon.awssdk.services.eks.model.IdentityProviderConfig;
import software.amazon.awssdk.services.eks.model.OidcIdentityProviderConfig;
import software.amazon.awssdk.services.eks.model.OidcIdentityProviderConfigRequest;

/** The OIDC issuer whose users may sign in to a cluster. Its identifier is {@code CLUSTER/NAME}. */
final class EksIdentityProviderDriver extends EksDriver {
  EksIdentityProviderDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return EksKinds.IDENTITY_PROVIDER;
  }

  private static String id(PartTry attempt) {
    return attempt.input(EksKinds.KEY_CLUSTER)
        + "/"
        + attempt
            .parameters(EksParams.IdentityProvider.class)
            .declared()
            .identityProviderConfigName;
  }

  private static String cluster(String id) {
    return id.substring(0, id.indexOf('/'));
  }

  private static IdentityProviderConfig reference(String id) {
    return IdentityProviderConfig.builder()
        .type("oidc")
        .name(id.substring(id.indexOf('/') + 1))
        .build();
  }

  /** Fails as for an unknown one if the name belongs to another owner or part. */
  private Uni<OidcIdentityProviderConfig> describe(
      Account account, String id, String mark, String key) {
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeIdentityProviderConfig " + id,
            eks ->
                eks.describeIdentityProviderConfig(
                    r -> r.clusterName(cluster(id)).identityProviderConfig(reference(id))))
        .map(answer -> answer.identityProviderConfig().oidc())
        .invoke(found -> {
          if (!mark.equals(found.tags().get(AwsTags.OWNER_UID))
              || !key.equals(found.tags().get(AwsTags.PART))) {
            throw AwsFailures.exception(
                Category.NOT_FOUND,
                "The identity provider " + id + " does not have this object's ownership tags");
          }
        });
  }

  private Uni<OidcIdentityProviderConfig> describe(PartTry attempt, String id) {
    return describe(attempt.account(), id, attempt.owner().mark(), attempt.key());
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(describe(attempt, id(attempt)))
        .map(found -> Optional.ofNullable(found).map(_ -> id(attempt)));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return requireOwnCluster(calls, attempt).chain(() -> requestCreation(attempt));
  }

  private Uni<String> requestCreation(PartTry attempt) {
    EksParams.IdentityProvider wanted = attempt.parameters(EksParams.IdentityProvider.class);
    var declared = wanted.declared();
    OidcIdentityProviderConfigRequest issuer =
        OidcIdentityProviderConfigRequest.builder()
            .identityProviderConfigName(declared.identityProviderConfigName)
            .issuerUrl(declared.issuerUrl)
            .clientId(declared.clientId)
            .usernameClaim(unlessEmpty(declared.usernameClaim))
            .usernamePrefix(unlessEmpty(declared.usernamePrefix))
            .groupsClaim(unlessEmpty(declared.groupsClaim))
            .groupsPrefix(unlessEmpty(declared.groupsPrefix))
            .requiredClaims(declared.requiredClaims)
            .build();
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "AssociateIdentityProviderConfig for spec.oidcIdentityProviderConfig",
            eks ->
                eks.associateIdentityProviderConfig(r ->
                    r.clusterName(attempt.input(EksKinds.KEY_CLUSTER))
                        .oidc(issuer)
                        .tags(wanted.tags())
                        .clientRequestToken(token(attempt, "create"))))
        .replaceWith(id(attempt));
  }

  private static String unlessEmpty(String text) {
    return text == null || text.isEmpty() ? null : text;
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Map<String, String> tags = attempt.parameters(EksParams.IdentityProvider.class).tags();
    return describe(attempt, id)
        .call(found -> tag(calls, attempt, found.identityProviderConfigArn(), found.tags(), tags))
        .map(found -> new PartOutcome(id, found.status() == ConfigStatus.ACTIVE, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return describe(attempt, id)
        .call(found ->
            found.status() == ConfigStatus.DELETING
                ? Uni.createFrom().voidItem()
                : calls.eks(
                    attempt.account(),
                    AwsCalls.CREATE_WITH_TOKEN,
                    "DisassociateIdentityProviderConfig " + id,
                    eks ->
                        eks.disassociateIdentityProviderConfig(r ->
                            r.clusterName(cluster(id))
                                .identityProviderConfig(reference(id))
                                .clientRequestToken(token(attempt, "delete")))))
        .replaceWith(PartOutcome.going(id));
  }

  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    return describe(account, part.id(), part.mark(), part.key())
        .map(found ->
            Sighting.of(
                part.id(),
                found.status() == ConfigStatus.ACTIVE ? Presence.READY : Presence.PENDING,
                Map.of()));
  }
}

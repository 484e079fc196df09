package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentitySpec;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentitySpec.AllowedNamespaces;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the login that a {@link CredentialSecret} describes. */
public final class SecretLogin {
  private static final String SUBSCRIPTION = "AZURE_SUBSCRIPTION_ID";
  private static final String TENANT = "AZURE_TENANT_ID";
  private static final String CLIENT = "AZURE_CLIENT_ID";
  private static final String PASSWORD = "AZURE_CLIENT_SECRET";
  private static final String CERTIFICATE = "AZURE_CLIENT_CERTIFICATE";

  /** These values become segments of addresses. A tenant may also be a domain. */
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}");

  private SecretLogin() {}

  public static Uni<String> readSubscription(Credentials credentials, CredentialSecret secret) {
    return credentials
        .secret(secret.namespace(), secret.name(), SUBSCRIPTION)
        .map(values -> id(values, SUBSCRIPTION, secret).toLowerCase(Locale.ROOT));
  }

  static Uni<Login> read(Credentials credentials, CredentialSecret secret) {
    return credentials
        .secret(secret.namespace(), secret.name(), TENANT, CLIENT)
        .map(values -> of(values, secret))
        .call(login ->
            login.secret().isEmpty()
                ? credentials
                    .identity(secret.namespace(), secret.name())
                    .onFailure(failure ->
                        failure instanceof OperationFailure
                            || failure instanceof NoSuchElementException)
                    .recoverWithNull()
                    .invoke(identity ->
                        requireConsent(login.spec(), Optional.ofNullable(identity), secret))
                : Uni.createFrom().voidItem());
  }

  private static Login of(SecretValues.Values values, CredentialSecret secret) {
    AzureClusterIdentitySpec spec = new AzureClusterIdentitySpec();
    spec.tenantID = id(values, TENANT, secret);
    spec.clientID = id(values, CLIENT, secret);
    String password = values.text(PASSWORD).orElse("");
    String certificate = values.text(CERTIFICATE).orElse("");
    if (!password.isEmpty()) {
      spec.type = "ServicePrincipal";
      return new Login(spec, password, values.origin());
    }
    if (!certificate.isEmpty()) {
      spec.type = "ServicePrincipalCertificate";
      return new Login(spec, certificate, values.origin());
    }
    spec.type =
        switch (values.text("AUTH_MODE").orElse("").toLowerCase(Locale.ROOT)) {
          case "", "workloadidentity" -> "WorkloadIdentity";
          case "podidentity" -> "UserAssignedMSI";
          default ->
              throw unusable(
                  secret, "has an unknown AUTH_MODE: use workloadidentity or podidentity");
        };
    return new Login(spec, "", values.origin());
  }

  /**
   * More people may write Secrets than identities, so a Secret alone does not lend the host's
   * identity.
   */
  private static void requireConsent(
      AzureClusterIdentitySpec spec,
      Optional<AzureClusterIdentity> namesake,
      CredentialSecret secret) {
    if (namesake.stream()
        .map(AzureClusterIdentity::getSpec)
        .noneMatch(identity ->
            spec.type.equals(identity.type)
                && spec.clientID.equalsIgnoreCase(identity.clientID)
                && spec.tenantID.equalsIgnoreCase(identity.tenantID)
                && allows(identity.allowedNamespaces, secret.namespace()))) {
      throw unusable(
          secret,
          ("contains neither %s nor %s. To use the provider's own identity, create an"
                  + " AzureClusterIdentity of type %s in the Secret's namespace, with the same name,"
                  + " clientID and tenantID as the Secret, and with %s in spec.allowedNamespaces.list")
              .formatted(PASSWORD, CERTIFICATE, spec.type, secret.namespace()));
    }
  }

  private static boolean allows(AllowedNamespaces allowed, String namespace) {
    return allowed != null
        && (allowed.list == null ? allowed.selector == null : allowed.list.contains(namespace));
  }

  private static String id(SecretValues.Values values, String key, CredentialSecret secret) {
    return values
        .text(key)
        .filter(ID.asMatchPredicate())
        .orElseThrow(() ->
            unusable(
                secret,
                "has no valid ID under the key %s: correct that value in the Secret"
                    .formatted(key)));
  }

  private static OperationFailure unusable(CredentialSecret secret, String why) {
    return OperationFailure.throttled(
            "CredentialsNotFound", secret + " " + why, Duration.ofSeconds(10))
        .untilChangeOf(CredentialChanges.secret(secret.namespace(), secret.name()));
  }
}

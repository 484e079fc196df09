package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Reads the account for vCenter at each login. */
@FunctionalInterface
public interface Credentials {

  /** A user name and password; {@code toString} shows neither. */
  record Login(String username, String password, Origin origin) {
    @Override
    public String toString() {
      return "Login";
    }
  }

  /** Fails with a classified failure that names the Secret when it is missing. */
  Uni<Login> of(VCenterAccount account);

  /**
   * Reads the Secrets that identities name, else the provider's settings.
   *
   * @param identities returns the current Secret of a VSphereClusterIdentity, by its name; empty if
   *     the identity is missing
   */
  static Credentials from(
      SecretValues secrets,
      Function<String, Uni<Optional<String>>> identities,
      VSphereSettings settings) {
    return account -> {
      if (account.secret().isEmpty()) {
        return Uni.createFrom().item(() -> own(account, settings));
      }
      if (account.namespace().equals(VCenterAccount.IDENTITY)) {
        return identities
            .apply(account.secret())
            .map(secret -> secret.orElseThrow(() -> missing(account.secret())))
            .flatMap(secret -> shared(account, secrets, secret, settings));
      }
      return account.namespace().isEmpty()
          ? shared(account, secrets, account.secret(), settings)
          : secrets
              .read(account.namespace(), account.secret(), "username", "password")
              .map(Credentials::login);
    };
  }

  private static Login own(VCenterAccount account, VSphereSettings settings) {
    if (settings.username().isEmpty() || settings.password().isEmpty()) {
      throw CloudException.of(
          Category.UNAUTHORIZED,
          Diagnosis.of(
                  "The VSphereCluster has no spec.identityRef, and the provider has no default"
                      + " credentials")
              .fix("set spec.identityRef, or capi.vsphere.username and capi.vsphere.password"));
    }
    checkServer(
        account,
        settings,
        settings.servers(),
        "the provider's own account",
        "capi.vsphere.servers");
    return new Login(
        settings.username().get(),
        settings.password().get(),
        Origin.settings(
            "provider-vsphere", "the settings capi.vsphere.username and capi.vsphere.password"));
  }

  /** The account of a VSphereClusterIdentity. Its Secret may have a list of servers of its own. */
  private static Uni<Login> shared(
      VCenterAccount account, SecretValues secrets, String secret, VSphereSettings settings) {
    return secrets
        .read(settings.identityNamespace(), secret, "username", "password")
        .invoke(values ->
            checkServer(
                account,
                settings,
                values.text("servers").orElse(settings.servers()),
                "the account of the VSphereClusterIdentity",
                "the key servers of Secret " + settings.identityNamespace() + "/" + secret))
        .map(Credentials::login);
  }

  // With capi.vsphere.endpoint, every call goes to the address that the administrator chose.
  private static void checkServer(
      VCenterAccount account, VSphereSettings settings, String servers, String whose, String list) {
    if (settings.endpoint().isEmpty() && !new AllowedServers(servers).allow(account)) {
      throw CloudException.of(
          Category.UNAUTHORIZED,
          Diagnosis.of(
                  "spec.server is %s, but %s is not allowed to be used with that vCenter server"
                      .formatted(account.server(), whose))
              .fix(
                  ("Ask an administrator to add the server to %s, or reference a Secret with your"
                          + " own credentials in spec.identityRef")
                      .formatted(list)));
    }
  }

  private static Login login(SecretValues.Values values) {
    return new Login(
        values.text("username").orElseThrow(),
        values.text("password").orElseThrow(),
        values.origin());
  }

  private static OperationFailure missing(String identity) {
    return OperationFailure.throttled(
            "CredentialsNotFound",
            "VSphereClusterIdentity %s does not exist: create it".formatted(identity),
            Duration.ofSeconds(10))
        .untilChangeOf(CredentialChanges.identity(identity));
  }
}

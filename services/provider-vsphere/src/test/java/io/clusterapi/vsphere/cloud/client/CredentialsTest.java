package io.clusterapi.vsphere.cloud.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.provider.contract.PretendSecrets;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
  private static final VSphereSettings SETTINGS =
      new VSphereSettings(
          Optional.empty(),
          "capv-system",
          Optional.of("provider"),
          Optional.of("own"),
          "vc, https://Other:8443",
          true,
          Duration.ofSeconds(1));

  @Test
  void aMissingIdentityIsNamedAndWorksOnceItIsBack() {
    PretendSecrets secrets = new PretendSecrets();
    secrets.put("capv-system", "keys", Map.of("username", "team", "password", "its"));
    Map<String, String> identities = new HashMap<>();
    Credentials credentials =
        Credentials.from(
            SecretValues.credentials(secrets),
            name -> Uni.createFrom().item(Optional.ofNullable(identities.get(name))),
            SETTINGS);
    VCenterAccount account = new VCenterAccount("vc", "", VCenterAccount.IDENTITY, "everybody");

    assertThatThrownBy(() -> credentials.of(account).await().indefinitely())
        .hasMessageContaining("VSphereClusterIdentity everybody");
    identities.put("everybody", "keys");
    assertThat(credentials.of(account).await().indefinitely().username()).isEqualTo("team");
  }

  private static Credentials withIdentitySecret(Map<String, String> values) {
    PretendSecrets secrets = new PretendSecrets();
    secrets.put("capv-system", "keys", values);
    secrets.put("team", "mine", Map.of("username", "me", "password", "mine"));
    return Credentials.from(
        SecretValues.credentials(secrets),
        _ -> Uni.createFrom().item(Optional.of("keys")),
        SETTINGS);
  }

  private static String password(
      Credentials credentials, String server, String namespace, String secret) {
    return credentials
        .of(new VCenterAccount(server, "", namespace, secret))
        .await()
        .indefinitely()
        .password();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "elsewhere",
        "vc.elsewhere",
        "http://vc",
        "vc:8443",
        "vc@elsewhere",
        "other",
        "not valid",
        ""
      })
  void sharedPasswordsDoNotGoToOtherServers(String server) {
    Credentials credentials = withIdentitySecret(Map.of("username", "team", "password", "its"));

    assertThatThrownBy(() -> password(credentials, server, "", ""))
        .hasMessageContainingAll("spec.server is " + server, "capi.vsphere.servers");
    assertThatThrownBy(() -> password(credentials, server, "", "keys"))
        .hasMessageContaining("the key servers of Secret capv-system/keys");
    assertThatThrownBy(() -> password(credentials, server, VCenterAccount.IDENTITY, "everybody"))
        .hasMessageContaining("is not allowed to be used with that vCenter server");
    assertThat(password(credentials, server, "team", "mine")).isEqualTo("mine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vc", "VC:443", "https://vc/sdk", "other:8443"})
  void aListedServerMayBeWrittenInAnyForm(String server) {
    assertThat(password(withIdentitySecret(Map.of()), server, "", "")).isEqualTo("own");
  }

  @Test
  void theListInAnIdentitysSecretReplacesTheSetting() {
    Credentials credentials =
        withIdentitySecret(Map.of("username", "team", "password", "its", "servers", "lab"));

    assertThat(password(credentials, "lab", "", "keys")).isEqualTo("its");
    assertThatThrownBy(() -> password(credentials, "vc", "", "keys"))
        .hasMessageContaining("is not allowed to be used with that vCenter server");
  }
}

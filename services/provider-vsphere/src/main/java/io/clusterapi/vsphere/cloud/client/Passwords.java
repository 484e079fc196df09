package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.loop.credential.Credential;
import io.clusterapi.model.infrastructure.vsphere.descriptor.AddonAccount;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.vsphere.cloud.client.Credentials.Login;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The password of one account. Only its digest stays in memory; each login reads the Secret. */
final class Passwords {
  private final VCenterAccount account;
  private final URI address;
  private final Credentials credentials;
  private final KeptCredentials kept;

  private record Known(Credential credential) implements KeptCredentials.Kept {}

  Passwords(VCenterAccount account, URI address, Credentials credentials, KeptCredentials kept) {
    this.account = account;
    this.address = address;
    this.credentials = credentials;
    this.kept = kept;
  }

  /** The digest of the user and password that count now. */
  Uni<String> current() {
    return credential().map(Credential::digest);
  }

  Uni<Credential> credential() {
    return kept.current(
            account.account(),
            Known.class,
            _ -> credentials.of(account).map(login -> new Known(credential(login))))
        .map(Known::credential);
  }

  /** Logs in, unless vCenter has lately refused this password or too many others. */
  Uni<String> logIn(Function<Login, Uni<String>> send) {
    return credentials
        .of(account)
        .flatMap(login ->
            kept.logins().call(credential(login), () -> send.apply(login), Passwords::refusal));
  }

  private Credential credential(Login login) {
    String user = AddonAccount.normalize(login.username());
    String host = String.valueOf(address.getHost()).toLowerCase(Locale.ROOT);
    return Credential.password("vCenter", host, user, login.password(), login.origin());
  }

  private static Optional<String> refusal(Throwable failure) {
    return failure instanceof VimFault fault && fault.name().equals("InvalidLogin")
        ? Optional.of(
            "InvalidLogin: the user name or password is incorrect, or the account is locked")
        : Optional.empty();
  }
}

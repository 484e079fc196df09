package io.clusterapi.maas.cloud;

import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;

/** The MAAS user to whom the API key belongs. */
final class CurrentUser {
  private record Known(String login, String name) {}

  private final MaasClient maas;
  private volatile Known known;

  CurrentUser(MaasClient maas) {
    this.maas = maas;
  }

  Uni<MaasCheck.User> read(Account account) {
    return maas.get(
            account,
            "Looking up the MAAS user that owns the API key",
            "users/",
            Form.of("op", "whoami"))
        .map(user ->
            new MaasCheck.User(
                user.path("username").asText(), user.path("is_superuser").asBoolean()));
  }

  /** Only a match is answered from memory, because a user can be renamed. */
  Uni<Boolean> hasName(Account account, String name) {
    if (name.isEmpty()) {
      return Uni.createFrom().item(false);
    }
    String login = maas.identify().name();
    if (new Known(login, name).equals(known)) {
      return Uni.createFrom().item(true);
    }
    return read(account)
        .invoke(user -> known = new Known(login, user.name()))
        .map(user -> user.name().equals(name));
  }
}

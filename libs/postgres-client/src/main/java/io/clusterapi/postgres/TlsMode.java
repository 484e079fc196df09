package io.clusterapi.postgres;

import io.clusterapi.schemas.WrongSetting;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** How a connection to the database is protected, by PostgreSQL's own names. */
public enum TlsMode {
  /** Never encrypted. */
  DISABLE,
  /** Encrypted where the server can. */
  PREFER,
  /** Always encrypted; any server is believed. */
  REQUIRE,
  /** And the server's certificate is of a trusted authority. */
  VERIFY_CA,
  /** And it is that of the host in the address. */
  VERIFY_FULL;

  public static TlsMode of(String name, String setting) {
    return Arrays.stream(values())
        .filter(mode -> mode.text().equals(name.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() ->
            new WrongSetting(
                "%s is %s; it must be one of %s."
                    .formatted(
                        setting,
                        name,
                        Arrays.stream(values())
                            .map(TlsMode::text)
                            .collect(Collectors.joining(", ")))));
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean verifies() {
    return this == VERIFY_CA || this == VERIFY_FULL;
  }
}

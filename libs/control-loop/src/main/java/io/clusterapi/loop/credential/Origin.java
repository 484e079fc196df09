package io.clusterapi.loop.credential;

/**
 * Where a user keeps a credential.
 *
 * @param source what {@link CredentialChanges} calls it
 * @param words what a message calls it
 * @param tenant the namespace that answers for it; empty for the operator
 * @param remedy how to correct it
 */
public record Origin(String source, String words, String tenant, String remedy) {
  /** A Secret of the management plane. */
  public static Origin secret(String namespace, String name) {
    String source = CredentialChanges.secret(namespace, name);
    return new Origin(
        source,
        source,
        namespace,
        "Correct the Secret; the provider uses the change without a restart");
  }

  /** An identity that has no Secret. */
  public static Origin identity(String kind, String namespace, String name) {
    String words = "%s %s/%s".formatted(kind, namespace, name);
    return new Origin(
        words,
        words,
        namespace,
        "Correct the cloud identity object; the provider uses the change without a restart");
  }

  /** The settings of a provider, which it reads when it starts. */
  public static Origin settings(String provider, String names) {
    return new Origin(
        names,
        names,
        "",
        "Correct the provider's credential settings (on Kubernetes, in Secret %s-credentials) and restart %s"
            .formatted(provider, provider));
  }

  /** The same Secret, for an identity that holds the account's name. */
  public Origin of(String identity) {
    return new Origin(
        source,
        identity + " and its " + words,
        tenant,
        "Correct the Secret or the cloud identity object; the provider uses the change without a restart");
  }
}

package io.clusterapi.failure;

/** A failure that knows its own cause and remedy. {@link PlainWords} finds it inside any other. */
public interface Explained {
  /** The cause for any reader: without a secret, and without the name of a tenant's object. */
  String plainWords();
}

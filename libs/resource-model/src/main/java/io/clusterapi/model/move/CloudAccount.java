package io.clusterapi.model.move;

/** Where and with which identity a provider searches its cloud. It holds no credentials. */
public record CloudAccount(String scope, String identity) {
  @Override
  public String toString() {
    return scope + " as " + identity;
  }
}

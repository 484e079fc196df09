package io.clusterapi.http.protocol;

/**
 * The garbage collector of a host cluster. After one 404 for an owner it never asks for that UID
 * again, and deletes the owner's dependants.
 */
public final class GarbageCollector {
  private static final String NAME = "generic-garbage-collector";

  private GarbageCollector() {}

  /** Whether it has sent a request. Without a service account, only its User-Agent names it. */
  public static boolean hasSent(String user, String agent) {
    return user.equals("system:serviceaccount:kube-system:" + NAME) || agent.endsWith(NAME);
  }
}

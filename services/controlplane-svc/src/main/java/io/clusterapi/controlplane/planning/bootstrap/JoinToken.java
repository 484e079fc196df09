package io.clusterapi.controlplane.planning.bootstrap;

import io.clusterapi.workload.kubeadm.BootstrapToken;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives a machine's bootstrap token from a {@link TokenKey}, usually the CA's key, so the token
 * need not be stored. Planner and operation compute it independently, and a retry after a crash
 * gets the same token.
 */
public final class JoinToken {
  private static final int ID = 6;
  private static final int SECRET = 16;

  private JoinToken() {}

  /**
   * @param authorityKey private key of the cluster's authority, PEM
   * @param configUid UID of the machine's KubeadmConfig
   */
  public static BootstrapToken of(String authorityKey, String configUid) {
    byte[] digest;
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(authorityKey.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      digest = mac.doFinal(("bootstrap-token\n" + configUid).getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has HmacSHA256", e);
    }
    // 256 bits make 49 or 50 digits to base 36; the last 22 are as good as evenly distributed.
    String digits = "0".repeat(ID + SECRET) + new BigInteger(1, digest).toString(36);
    String tail = digits.substring(digits.length() - ID - SECRET);
    return new BootstrapToken(tail.substring(0, ID), tail.substring(ID));
  }

  /**
   * @param ordinal numbers the tokens of a pool; empty for a single machine
   */
  public static BootstrapToken of(String authorityKey, String configUid, String ordinal) {
    return of(authorityKey, ordinal.isEmpty() ? configUid : configUid + "/" + ordinal);
  }
}

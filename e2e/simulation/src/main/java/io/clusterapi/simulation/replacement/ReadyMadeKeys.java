package io.clusterapi.simulation.replacement;

import io.clusterapi.simulation.kernel.Replaces;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * RSA keys that cost next to nothing: each pair of some ready primes makes another key. Such keys
 * share factors, so they are only fit for tests.
 */
public final class ReadyMadeKeys {
  private static final int BITS = 2048;
  private static final List<BigInteger> PRIMES = new ArrayList<>();
  private static final List<KeyPair> KEYS = new ArrayList<>();
  private static final ThreadLocal<Boolean> USUAL_SIZE = ThreadLocal.withInitial(() -> false);

  private ReadyMadeKeys() {}

  @Replaces(value = "java.security.KeyPairGenerator.initialize", callers = "io.clusterapi.")
  public static void initialize(
      KeyPairGenerator generator, AlgorithmParameterSpec size, SecureRandom random)
      throws GeneralSecurityException {
    generator.initialize(size, random);
    USUAL_SIZE.set(size instanceof RSAKeyGenParameterSpec rsa && rsa.getKeysize() == BITS);
  }

  @Replaces(value = "java.security.KeyPairGenerator.generateKeyPair", callers = "io.clusterapi.")
  public static KeyPair generate(KeyPairGenerator generator) throws GeneralSecurityException {
    boolean usual = USUAL_SIZE.get();
    USUAL_SIZE.remove();
    if (!usual || VirtualProcess.find().isEmpty()) {
      return generator.generateKeyPair();
    }
    int number =
        VirtualProcess.current().scheduler().shared("keys", AtomicInteger::new).getAndIncrement();
    while (KEYS.size() <= number) {
      RSAPrivateCrtKey fresh = (RSAPrivateCrtKey) generator.generateKeyPair().getPrivate();
      addKeysWith(fresh.getPrimeP());
      addKeysWith(fresh.getPrimeQ());
    }
    return KEYS.get(number);
  }

  private static void addKeysWith(BigInteger p) throws GeneralSecurityException {
    BigInteger e = RSAKeyGenParameterSpec.F4;
    KeyFactory keys = KeyFactory.getInstance("RSA");
    for (BigInteger q : PRIMES) {
      BigInteger modulus = p.multiply(q);
      BigInteger p1 = p.subtract(BigInteger.ONE);
      BigInteger q1 = q.subtract(BigInteger.ONE);
      BigInteger d = e.modInverse(p1.multiply(q1));
      KEYS.add(
          new KeyPair(
              keys.generatePublic(new RSAPublicKeySpec(modulus, e)),
              keys.generatePrivate(
                  new RSAPrivateCrtKeySpec(
                      modulus, e, d, p, q, d.mod(p1), d.mod(q1), q.modInverse(p)))));
    }
    PRIMES.add(p);
  }
}

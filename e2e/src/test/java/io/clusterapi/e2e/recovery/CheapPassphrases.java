package io.clusterapi.e2e.recovery;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;

/** While it is open, the key of a backup takes one iteration to derive, and not a second. */
final class CheapPassphrases implements AutoCloseable {
  private static final String NAME = "CheapPassphrases";
  private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

  /** PostgreSQL's logins use fewer iterations, and must get the right key. */
  private static final int COSTLY = 100_000;

  CheapPassphrases() {
    Security.insertProviderAt(new Derivations(), 1);
  }

  @Override
  public void close() {
    Security.removeProvider(NAME);
  }

  private static final class Derivations extends Provider {
    private static final long serialVersionUID = 1L;

    Derivations() {
      super(NAME, "1", "Derives keys from passphrases in one iteration");
      putService(
          new Service(this, "SecretKeyFactory", ALGORITHM, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
              return new Factory();
            }
          });
    }
  }

  private static final class Factory extends SecretKeyFactorySpi {
    @Override
    protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
      try {
        return SecretKeyFactory.getInstance(ALGORITHM, "SunJCE")
            .generateSecret(
                spec instanceof PBEKeySpec given && given.getIterationCount() >= COSTLY
                    ? new PBEKeySpec(given.getPassword(), given.getSalt(), 1, given.getKeyLength())
                    : spec);
      } catch (GeneralSecurityException e) {
        throw new InvalidKeySpecException(e);
      }
    }

    @Override
    protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type)
        throws InvalidKeySpecException {
      throw new InvalidKeySpecException("this factory only derives keys");
    }

    @Override
    protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
      throw new InvalidKeyException("this factory only derives keys");
    }
  }
}

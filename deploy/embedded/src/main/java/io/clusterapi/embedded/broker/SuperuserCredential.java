package io.clusterapi.embedded.broker;

import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Accepts, by SCRAM, the one user that the listener's JAAS entry names. Kafka's own SCRAM users are
 * in the metadata log: existing data has none, and the broker must log in to the controller to read
 * it.
 */
public final class SuperuserCredential implements AuthenticateCallbackHandler {
  private String name;
  private ScramCredential credential;

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> jaas) {
    Map<String, ?> login = jaas.getFirst().getOptions();
    ScramMechanism scram = ScramMechanism.forMechanismName(mechanism);
    name = (String) login.get("username");
    try {
      credential =
          new ScramFormatter(scram)
              .generateCredential((String) login.get("password"), scram.minIterations());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("The JDK cannot compute " + mechanism, e);
    }
  }

  @Override
  public void handle(Callback[] callbacks) {
    boolean known = false;
    for (Callback callback : callbacks) {
      if (callback instanceof NameCallback user) {
        known = name.equals(user.getDefaultName());
      } else if (known && callback instanceof ScramCredentialCallback request) {
        request.scramCredential(credential);
      }
    }
  }

  @Override
  public void close() {}
}

package io.clusterapi.gateway.access;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The user in a client certificate, as Kubernetes reads it.
 *
 * @param name the common name, empty when there is none
 * @param organizations the groups
 */
public record Subject(String name, List<String> organizations) {

  public static Subject of(X509Certificate certificate) {
    String name = "";
    List<String> organizations = new ArrayList<>();
    try {
      for (Rdn rdn : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        var attributes = rdn.toAttributes().getAll();
        while (attributes.hasMore()) {
          var attribute = attributes.next();
          for (var values = attribute.getAll(); values.hasMore(); ) {
            String value = String.valueOf(values.next());
            if (attribute.getID().equalsIgnoreCase("CN")) {
              name = value;
            } else if (attribute.getID().equalsIgnoreCase("O")) {
              organizations.add(value);
            }
          }
        }
      }
    } catch (NamingException _) {
      return new Subject("", List.of());
    }
    return new Subject(name, List.copyOf(organizations));
  }
}

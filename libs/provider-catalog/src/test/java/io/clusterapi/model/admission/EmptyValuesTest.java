package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.admission.FieldPlace.Outcome;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.schema.SchemaSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * An empty value means "not set". Each optional field of upstream's kinds, in each served version,
 * is sent as null and empty, and compared with the field left out.
 */
class EmptyValuesTest {
  /** Upstream's controllers, or the released ones here, tell empty from unset in these fields. */
  private static final Pattern MEANINGFUL =
      Pattern.compile(
          "(?!AWSCluster .*cniIngressRules)"
              + ".*\\.(sshKeyName|dataSecretName|nodeRegistration\\.taints|cniIngressRules"
              + "|usernamePrefix|groupsPrefix|(allowedNamespaces|failureDomainSelector)\\..*)");

  /** Upstream refuses these empty values. A released build took them, so they stay accepted. */
  private static final Pattern RELEASED =
      Pattern.compile(
          "(AWS.*\\.(controlPlaneEndpoint|oidcIdentityProviderConfig|defaultCoolDown|defaultInstanceWarmup)"
              + "|Azure.*\\.(natGateway|routeTable|securityGroup|vnet)|Dev.*\\.bootstrapTimeout"
              + "|(Dev|VSphere).*\\.template\\.metadata"
              + "|VSphere(Cluster|Machine|VM).*\\.(thumbprint|datastore|folder|resourcePool|storagePolicyName))");

  private final List<String> faults = new ArrayList<>();
  private int covered;
  private int admitted;

  @Test
  void eachEmptyValueGivesWhatUpstreamGives() {
    Map<String, Map<String, List<UpstreamField>>> upstream = UpstreamField.readAll();
    for (Kind kind : Kinds.all()) {
      for (String version : kind.servedVersions()) {
        Map<String, List<UpstreamField>> fields = upstream.get(kind.kind() + " " + version);
        if (fields != null) {
          checkKind(kind, version, fields);
        }
      }
    }

    System.out.printf(
        "%d optional fields, %d of them in an admitted object: %d faults%n",
        covered, admitted, faults.size());
    faults.forEach(System.out::println);
    assertThat(faults).isEmpty();
    assertThat(admitted).isGreaterThan(4000);
  }

  private void checkKind(Kind kind, String version, Map<String, List<UpstreamField>> fields) {
    ObjectNode valid = Conversion.to(Objects.valid(kind.kind()), kind.apiVersion(version));
    ObjectNode sample =
        Conversion.to(SchemaSample.of(kind, _ -> true).without("status"), kind.apiVersion(version));
    if (sample.at("/spec/topology") instanceof ObjectNode topology) {
      topology.put("version", "v1.33.1");
    }
    fields.forEach((path, ofObject) -> {
      for (UpstreamField field : ofObject) {
        if (!field.isRequired()) {
          String name = "%s %s %s.%s".formatted(kind.kind(), version, path, field.name());
          FieldPlace place = new FieldPlace(kind, valid, sample, fields, path, field.name());
          findFault(kind, version, name, field, place)
              .ifPresent(fault -> faults.add(name + ": " + fault));
        }
      }
    });
  }

  private Optional<String> findFault(
      Kind kind, String version, String name, UpstreamField field, FieldPlace place) {
    Outcome unset = place.sendWithout();
    covered++;
    admitted += unset.errors().isEmpty() ? 1 : 0;
    Outcome asNull = place.sendWith(NullNode.getInstance());
    if (!asNull.equals(unset)) {
      return Optional.of("null " + describe(asNull, unset));
    }
    boolean requiredHere =
        unset.errors().stream().anyMatch(error -> error.matches("REQUIRED .*\\." + field.name()));
    if (field.emptyValue() == null || requiredHere) {
      return Optional.empty();
    }
    Outcome empty = place.sendWith(field.emptyValue());
    boolean sameErrors = empty.errors().equals(unset.errors());
    boolean right;
    if (field.refusesEmpty() && !RELEASED.matcher(name).matches()) {
      // Defaults fill some objects before the schema sees them, in upstream too. And v1beta1 got
      // most of its limits late, so older manifests have these values.
      boolean lenient = field.type() == 'o' || !version.equals(kind.storageVersion());
      right = !empty.errors().isEmpty() || (lenient && empty.equals(unset));
    } else if (MEANINGFUL.matcher(name).matches()) {
      right = (sameErrors || place.isAlone()) && (empty.meant() == null || !empty.equals(unset));
    } else if (field.type() == 'o' && field.isPointer()) {
      // It switches a feature on, which may be refused.
      right =
          sameErrors
              || empty.errors().stream().noneMatch(error -> error.startsWith(FieldPlace.TOO_SMALL));
    } else if (field.type() == 'o' || ProviderCatalog.of(kind.owner()).isEmpty()) {
      right = (sameErrors || place.isAlone()) && onlyAdds(empty.meant(), unset.meant());
    } else {
      right = empty.equals(unset);
    }
    return right
        ? Optional.empty()
        : Optional.of(field.emptyValue() + " " + describe(empty, unset));
  }

  /** The empty value may be stored, but it must keep no default out. */
  private static boolean onlyAdds(JsonNode with, JsonNode without) {
    if (with == null || without == null || with.equals(without)) {
      return true;
    }
    if (without.isArray() && with.size() == without.size()) {
      for (int i = 0; i < without.size(); i++) {
        if (!onlyAdds(with.path(i), without.get(i))) {
          return false;
        }
      }
      return true;
    }
    return without.isObject()
        && without
            .propertyStream()
            .allMatch(one -> onlyAdds(with.path(one.getKey()), one.getValue()));
  }

  private static String describe(Outcome found, Outcome unset) {
    return found.meant() != null && unset.meant() != null
        ? "gives %s, unset gives %s".formatted(found.meant(), unset.meant())
        : "has the errors %s, unset has %s".formatted(found.errors(), unset.errors());
  }
}

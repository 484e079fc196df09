package io.clusterapi.model.admission.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;

/** Kubernetes' rules for RoleBindings. Only the built-in ClusterRoles exist. */
public final class RoleBindingRules implements Rules {
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    setGroup(object.path("roleRef"));
    object
        .path("subjects")
        .valueStream()
        .filter(subject -> !isAccount(subject))
        .forEach(RoleBindingRules::setGroup);
  }

  private static void setGroup(JsonNode reference) {
    if (reference instanceof ObjectNode fields
        && (!fields.hasNonNull("apiGroup") || "".equals(fields.get("apiGroup").textValue()))) {
      fields.put("apiGroup", Groups.RBAC);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode role = object.path("roleRef");
    if (role.isObject()) {
      checkGroup("roleRef", role, Groups.RBAC, problems);
    }
    if (existing.filter(old -> !old.path("roleRef").equals(role)).isPresent()) {
      problems.invalid(
          "roleRef",
          role.path("name"),
          "cannot change roleRef; delete the RoleBinding, and create it again");
    }
    if (role.path("kind").asText().equals("ClusterRole")
        && !AccessKinds.CLUSTER_ROLES.contains(role.path("name").asText())) {
      problems.invalid(
          "roleRef.name",
          role.path("name"),
          "the management plane has only the ClusterRoles view, edit and admin; create a Role for"
              + " other permissions");
    }
    for (int i = 0; i < object.path("subjects").size(); i++) {
      checkSubject("subjects[" + i + "]", object.path("subjects").get(i), problems);
    }
  }

  private static void checkSubject(String path, JsonNode subject, Problems problems) {
    checkGroup(path, subject, isAccount(subject) ? Groups.CORE : Groups.RBAC, problems);
    String name = subject.path("name").asText();
    String namespace = subject.path("namespace").asText();
    if (isAccount(subject)) {
      Names.dnsSubdomain(name).ifPresent(why -> problems.invalid(path + ".name", name, why));
      if (!namespace.isEmpty()) {
        Names.dnsLabel(namespace)
            .ifPresent(why -> problems.invalid(path + ".namespace", namespace, why));
      }
    } else if (!namespace.isEmpty()) {
      problems.warn(path + ".namespace has no effect, since users and groups have no namespace");
    }
  }

  private static void checkGroup(
      String path, JsonNode reference, String wanted, Problems problems) {
    if (!reference.path("apiGroup").asText().equals(wanted)) {
      problems.add(
          FieldError.notSupported(path + ".apiGroup", reference.path("apiGroup"), List.of(wanted)));
    }
  }

  private static boolean isAccount(JsonNode subject) {
    return subject.path("kind").asText().equals("ServiceAccount");
  }
}

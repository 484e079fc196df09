package io.clusterapi.azure.planning.aks;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.part.Account;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An infrastructure cluster or control plane in a check, and the questions about its resources'
 * names.
 */
public record CheckedObject(String kind, String name, Declaration declaration) {
  FieldRef field(String path) {
    return new FieldRef(kind, name, path);
  }

  FieldRef loginField() {
    return field(
        CredentialSecret.of(declaration.login()).isPresent()
            ? declaration.resources().getFirst().field("metadata.annotations")
            : "spec.identityRef");
  }

  /** Empty for an object without resources, which makes no call. */
  Optional<Probe<Account>> login() {
    return declaration.resources().stream()
        .findAny()
        .map(_ -> CredentialSecret.describe(declaration.login()))
        .map(source ->
            Probe.answered(
                new Question(
                    Subjects.CREDENTIALS, loginField(), "Correct the credentials of " + source),
                declaration.login(),
                new AksQueries.LogIn(),
                "Azure accepts the credentials of " + source));
  }

  CheckedObject loggedIn(Map<Account, Account> accounts) {
    Account found = accounts.get(declaration.login());
    return found == null
        ? this
        : new CheckedObject(kind, name, declaration.withSubscriptionOf(found));
  }

  /**
   * A resource that is only read must exist. The name of another resource must be free, or the
   * object's own.
   */
  Optional<Probe<?>> probeName(EmbeddedResource resource, References references) {
    String id = references.id(resource);
    ArmType type = AksParams.armType(resource.kind());
    FieldRef field = field(resource.azureNameField());
    if (resource.policy() == Policy.SKIP) {
      return Optional.of(probeExistence(field, type, id));
    }
    boolean ownChild =
        !type.tagged()
            && Stream.concat(
                    references.findParent(resource).stream(),
                    declaration.parts().part(References.partKey(resource.kind(), id)).stream())
                .anyMatch(part -> AksParams.isTrue(part, AksParams.MANAGED));
    if (ownChild
        || type == ArmType.GROUP
        || type == ArmType.MAINTENANCE
        || resource.policyIfExists().isPresent()) {
      return Optional.empty();
    }
    Question question =
        new Question(
            Subjects.NAME,
            field,
            type == ArmType.MANAGED_CLUSTER
                ? "Choose another name or resource group"
                : "Choose another name, or use the existing resource with the annotation"
                    + " serviceoperator.azure.com/reconcile-policy: skip");
    return Optional.of(
        Probe.of(
            question,
            declaration.account(),
            new AksQueries.Find(type, id),
            found ->
                found
                        .filter(other ->
                            !other
                                .path("tags")
                                .path(AzureTags.OWNER_UID)
                                .asText()
                                .equals(declaration.mark()))
                        .isPresent()
                    ? question.failed(id + " exists and does not belong to this object")
                    : question.passed(
                        "The name of %s is available, or already belongs to this object"
                            .formatted(resource))));
  }

  Probe<?> probeExistence(FieldRef field, ArmType type, String id) {
    Question question =
        new Question(
            type == ArmType.GROUP ? Subjects.NAME : Subjects.NETWORK,
            field,
            "Create the resource, or correct its name");
    return Probe.of(
        question,
        declaration.account(),
        new AksQueries.Find(type, id),
        found ->
            found.isPresent()
                ? question.passed("Found " + id)
                : question.failed("%s does not exist".formatted(id)));
  }
}

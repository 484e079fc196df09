package io.clusterapi.gateway.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.AccessGrant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The rights of the gateway's own users. A request needs a grant; members of {@link User#ADMINS}
 * may do everything.
 *
 * <p>The file ({@code capi.gateway.roles-file}):
 *
 * <pre>
 * grants:
 * - groups: [team-a]        # or users: [alice]
 *   namespaces: [team-a]    # or ["*"], which also covers cluster-scoped objects
 *   role: edit              # view, edit or admin
 *   secrets: none           # none, read or write; default none, for admin write
 *   access: [view, edit]    # the roles that they may take in workload clusters
 * - users: [flux]
 *   namespaces: [team-a]
 *   impersonate:            # the identities that the user may take; "*" for all
 *     serviceaccounts: [deployer]
 * </pre>
 */
public final class Roles {
  /** {@code view} reads, {@code edit} and {@code admin} also write; admin includes Secrets. */
  enum Role {
    NONE,
    VIEW,
    EDIT,
    ADMIN
  }

  /** Secrets are never part of view and edit. */
  enum SecretAccess {
    NONE,
    READ,
    WRITE
  }

  record Grant(
      Set<String> users,
      Set<String> groups,
      Set<String> namespaces,
      Role role,
      SecretAccess secrets,
      Set<String> access,
      Map<String, Set<String>> impersonate) {
    boolean appliesTo(User user) {
      return users.contains(user.name()) || user.groups().stream().anyMatch(groups::contains);
    }

    boolean covers(String namespace) {
      return namespaces.contains("*") || (!namespace.isEmpty() && namespaces.contains(namespace));
    }

    boolean allows(Right right) {
      if (allowsAccess(right)) {
        return true;
      }
      if (role == Role.NONE) {
        return false;
      }
      if (right.ofSecrets()) {
        return secrets == SecretAccess.WRITE || (secrets == SecretAccess.READ && right.readOnly());
      }
      return right.readOnly() || (right.writes() && role != Role.VIEW);
    }

    /** A user with roles in workload clusters may also create and follow AccessGrants. */
    private boolean allowsAccess(Right right) {
      if (access.isEmpty()
          || !right.group().equals(Groups.OPERATIONS)
          || !right.subresource().isEmpty()) {
        return false;
      }
      return right.resource().equals(AccessGrant.ROLES)
          ? right.verb().equals(AccessGrant.ASSUME) && access.contains(right.name())
          : right.resource().equals("accessgrants")
              && (right.readOnly() || right.verb().equals("create"));
    }

    /** The grant's namespaces limit service accounts. All other identities go by name alone. */
    boolean allowsToImpersonate(Right right) {
      boolean account = right.resource().equals("serviceaccounts");
      String resource =
          right.subresource().isEmpty()
              ? right.resource()
              : right.resource() + "/" + right.subresource();
      Set<String> names = impersonate.getOrDefault(resource, Set.of());
      return (!account || covers(right.namespace()))
          && (names.contains("*") || names.contains(right.name()));
    }
  }

  private static final List<String> IMPERSONATED =
      List.of("users", "groups", "serviceaccounts", "uids");

  private final Supplier<List<Grant>> grants;

  private Roles(Supplier<List<Grant>> grants) {
    this.grants = grants;
  }

  /**
   * Reads the file, and again when it changes. Without a file, only administrators have rights.
   *
   * @throws IllegalStateException with the grant and the field that is wrong
   */
  public static Roles read(Optional<String> file) {
    if (file.isEmpty() || file.get().isBlank()) {
      return new Roles(List::of);
    }
    return new Roles(
        new ReloadedFiles<>(
            "capi.gateway.roles-file",
            List.of(Path.of(file.get())),
            texts -> readGrants(file.get(), texts.get(0).getBytes(UTF_8))));
  }

  static Roles parse(String file, byte[] yaml) throws IOException {
    List<Grant> grants = readGrants(file, yaml);
    return new Roles(() -> grants);
  }

  private static List<Grant> readGrants(String file, byte[] yaml) throws IOException {
    JsonNode root = new ObjectMapper(new YAMLFactory()).readTree(yaml);
    List<Grant> grants = new ArrayList<>();
    int index = 0;
    for (JsonNode node : root.path("grants")) {
      String where = file + ": grants[" + index++ + "]";
      Set<String> users = readStrings(node, "users", where);
      Set<String> groups = readStrings(node, "groups", where);
      if (users.isEmpty() && groups.isEmpty()) {
        throw new IllegalStateException(where + ": wanted users or groups, found neither");
      }
      Set<String> namespaces = readStrings(node, "namespaces", where);
      Map<String, Set<String>> impersonate = readImpersonation(node, where + ".impersonate");
      if (namespaces.isEmpty()
          && (impersonate.isEmpty() || impersonate.containsKey("serviceaccounts"))) {
        throw new IllegalStateException(
            where + ".namespaces: wanted names or \"*\", found nothing");
      }
      Set<String> access = readStrings(node, "access", where);
      Role role =
          node.has("role") || (impersonate.isEmpty() && access.isEmpty())
              ? parseEnum(Role.values(), node.path("role").asText(""), where + ".role")
              : Role.NONE;
      SecretAccess secrets =
          node.has("secrets")
              ? parseEnum(SecretAccess.values(), node.path("secrets").asText(), where + ".secrets")
              : role == Role.ADMIN ? SecretAccess.WRITE : SecretAccess.NONE;
      grants.add(new Grant(users, groups, namespaces, role, secrets, access, impersonate));
    }
    return List.copyOf(grants);
  }

  public boolean allows(User user, Right right) {
    if (user.isAdmin()) {
      return true;
    }
    if (right.verb().equals(Impersonation.VERB)) {
      return grants.get().stream()
          .anyMatch(grant -> grant.appliesTo(user) && grant.allowsToImpersonate(right));
    }
    // A Namespace object is outside namespaces, but users with rights in a namespace may read it.
    String namespace =
        right.resource().equals("namespaces") && right.group().isEmpty() && right.readOnly()
            ? right.name()
            : right.namespace();
    return grants.get().stream()
        .anyMatch(grant -> grant.appliesTo(user) && grant.covers(namespace) && grant.allows(right));
  }

  /** The grants that apply to a user. */
  List<Grant> grants(User user) {
    return grants.get().stream().filter(grant -> grant.appliesTo(user)).toList();
  }

  private static Map<String, Set<String>> readImpersonation(JsonNode node, String where) {
    Map<String, Set<String>> result = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> entry : node.path("impersonate").properties()) {
      String resource = entry.getKey();
      if (!IMPERSONATED.contains(resource) && !resource.startsWith("userextras/")) {
        throw new IllegalStateException(
            "%s: wanted one of %s or userextras/KEY, found \"%s\""
                .formatted(where, IMPERSONATED, resource));
      }
      result.put(resource, readStrings(node.path("impersonate"), resource, where));
    }
    return result;
  }

  private static Set<String> readStrings(JsonNode node, String field, String where) {
    JsonNode value = node.path(field);
    if (value.isMissingNode()) {
      return Set.of();
    }
    if (!value.isArray()) {
      throw new IllegalStateException(where + "." + field + ": wanted a list of names");
    }
    Set<String> result = new java.util.LinkedHashSet<>();
    value.forEach(item -> result.add(item.asText()));
    return result;
  }

  private static <E extends Enum<E>> E parseEnum(E[] values, String text, String where) {
    List<String> names = new ArrayList<>();
    for (E value : values) {
      String name = value.name().toLowerCase(java.util.Locale.ROOT);
      if (name.equals(text)) {
        return value;
      }
      names.add(name);
    }
    throw new IllegalStateException(
        where + ": wanted one of " + names + ", found \"" + text + "\"");
  }
}

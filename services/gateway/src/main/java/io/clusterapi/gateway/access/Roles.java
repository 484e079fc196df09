package io.clusterapi.gateway.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderGrant;
import io.clusterapi.model.operations.AccessGrant;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The rights that the roles file gives to the gateway's own users. A request needs a grant; members
 * of {@link User#ADMINS} may do everything.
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
 *   use: [aws]              # the providers' own credentials, files and roles that they may use
 * - users: [flux]
 *   namespaces: [team-a]
 *   impersonate:            # the identities that the user may take; "*" for all
 *     serviceaccounts: [deployer]
 * </pre>
 */
public final class Roles implements Grants {
  /**
   * {@code view} reads, {@code edit} and {@code admin} also write; admin includes Secrets, accounts
   * and their rights.
   */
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

  private record Grant(
      Set<String> users, Set<String> groups, Set<String> namespaces, List<Rule> rules) {
    boolean appliesTo(User user) {
      return users.contains(user.name()) || user.groups().stream().anyMatch(groups::contains);
    }

    boolean covers(String namespace) {
      return namespaces.contains("*") || (!namespace.isEmpty() && namespaces.contains(namespace));
    }
  }

  private static final Kind SECRET = Kinds.of(Secret.class);
  private static final List<Rule> EVERYTHING = List.of(Rule.ofAllBut(Set.of(Rule.ANY), List.of()));

  /** Every user has this rule. The definitions tell no more than discovery and OpenAPI do. */
  private static final Rule READ_DEFINITIONS =
      Rule.of(Right.READING, "apiextensions.k8s.io", "customresourcedefinitions", Set.of());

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
            texts -> readGrants(file.get(), texts.getFirst().getBytes(UTF_8))));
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
        throw new IllegalStateException(where + ": expected users or groups, found neither");
      }
      Set<String> namespaces = readStrings(node, "namespaces", where);
      Map<String, Set<String>> impersonate = readImpersonation(node, where + ".impersonate");
      Set<String> use = readProviderGrants(node, where);
      if (namespaces.isEmpty()
          && ((impersonate.isEmpty() && (use.isEmpty() || node.has("role") || node.has("access")))
              || impersonate.containsKey("serviceaccounts"))) {
        throw new IllegalStateException(
            where + ".namespaces: expected names or \"*\", found nothing");
      }
      Set<String> access = readStrings(node, "access", where);
      Role role =
          node.has("role") || (impersonate.isEmpty() && access.isEmpty() && use.isEmpty())
              ? parseEnum(Role.values(), node.path("role").asText(""), where + ".role")
              : Role.NONE;
      SecretAccess secrets =
          node.has("secrets")
              ? parseEnum(SecretAccess.values(), node.path("secrets").asText(), where + ".secrets")
              : defaultSecrets(role);
      grants.add(new Grant(users, groups, namespaces, rulesOf(role, secrets)));
      grants.add(new Grant(users, groups, namespaces, rulesOfAccess(access)));
      grants.add(new Grant(users, groups, Set.of(Rule.ANY), rulesOfUse(use)));
      // The namespaces limit service accounts. All other identities go by name alone.
      impersonate.forEach((resource, names) ->
          grants.add(
              new Grant(
                  users,
                  groups,
                  resource.equals("serviceaccounts") ? namespaces : Set.of(Rule.ANY),
                  rulesOfImpersonation(resource, names))));
    }
    return List.copyOf(grants);
  }

  @Override
  public List<Rule> rules(User user, String namespace) {
    if (user.isAdmin()) {
      return EVERYTHING;
    }
    List<Rule> rules = new ArrayList<>(List.of(READ_DEFINITIONS));
    for (Grant grant : grants.get()) {
      if (grant.covers(namespace) && grant.appliesTo(user)) {
        rules.addAll(grant.rules());
      }
    }
    return Collections.unmodifiableList(rules);
  }

  @Override
  public Set<String> namespaces(User user) {
    return grants.get().stream()
        .filter(grant -> grant.appliesTo(user))
        .flatMap(grant -> grant.namespaces().stream())
        .filter(name -> !name.equals(Rule.ANY))
        .collect(Collectors.toSet());
  }

  /** The rules of a ClusterRole, which are those of the file's role with that name. */
  static Optional<List<Rule>> findClusterRole(String name) {
    return Optional.of(name)
        .filter(AccessKinds.CLUSTER_ROLES::contains)
        .map(known -> parseEnum(Role.values(), known, "roleRef.name"))
        .map(role -> rulesOf(role, defaultSecrets(role)));
  }

  private static SecretAccess defaultSecrets(Role role) {
    return role == Role.ADMIN ? SecretAccess.WRITE : SecretAccess.NONE;
  }

  private static List<Rule> rulesOf(Role role, SecretAccess secrets) {
    if (role == Role.NONE) {
      return List.of();
    }
    Rule reading =
        Rule.ofAllBut(Right.READING, secrets == SecretAccess.NONE ? List.of(SECRET) : List.of());
    if (role == Role.VIEW) {
      return secrets == SecretAccess.WRITE
          ? List.of(reading, Rule.of(Right.WRITING, SECRET.group(), SECRET.plural(), Set.of()))
          : List.of(reading);
    }
    List<Kind> closed = new ArrayList<>(role == Role.ADMIN ? List.of() : AccessKinds.ALL);
    if (secrets != SecretAccess.WRITE) {
      closed.add(SECRET);
    }
    return List.of(reading, Rule.ofAllBut(Right.WRITING, closed));
  }

  /** A user with roles in workload clusters may also create and follow AccessGrants. */
  private static List<Rule> rulesOfAccess(Set<String> access) {
    return access.isEmpty()
        ? List.of()
        : List.of(
            Rule.of(List.of(AccessGrant.ASSUME), Groups.OPERATIONS, AccessGrant.ROLES, access),
            Rule.of(
                List.of("get", "list", "watch", "create"),
                Groups.OPERATIONS,
                "accessgrants",
                Set.of()));
  }

  private static List<Rule> rulesOfUse(Set<String> names) {
    return names.isEmpty()
        ? List.of()
        : List.of(
            Rule.of(
                List.of(ProviderGrant.VERB), Groups.INFRASTRUCTURE, ProviderGrant.RESOURCE, names));
  }

  private static Set<String> readProviderGrants(JsonNode node, String where) {
    Set<String> names = readStrings(node, "use", where);
    for (String name : names) {
      List<String> known = ProviderGrant.all().stream().map(ProviderGrant::name).toList();
      if (!known.contains(name.split(":", 2)[0])) {
        throw new IllegalStateException(
            "%s.use: expected one of %s, found \"%s\"".formatted(where, known, name));
      }
    }
    return names;
  }

  private static List<Rule> rulesOfImpersonation(String resource, Set<String> names) {
    String group =
        resource.equals("uids") || resource.startsWith("userextras/")
            ? SelfReviews.AUTHENTICATION
            : Groups.CORE;
    return names.isEmpty()
        ? List.of()
        : List.of(
            Rule.of(
                List.of(Impersonation.VERB),
                group,
                resource,
                names.contains(Rule.ANY) ? Set.of() : names));
  }

  private static Map<String, Set<String>> readImpersonation(JsonNode node, String where) {
    Map<String, Set<String>> result = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> entry : node.path("impersonate").properties()) {
      String resource = entry.getKey();
      if (!IMPERSONATED.contains(resource) && !resource.startsWith("userextras/")) {
        throw new IllegalStateException(
            "%s: expected one of %s or userextras/KEY, found \"%s\""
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
      throw new IllegalStateException(where + "." + field + ": expected a list of names");
    }
    Set<String> result = new java.util.LinkedHashSet<>();
    value.forEach(item -> result.add(item.asText()));
    return Collections.unmodifiableSet(result);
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
        where + ": expected one of " + names + ", found \"" + text + "\"");
  }
}

package io.clusterapi.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessTest {
  private static final String GRANTS =
      """
      grants:
      - groups: [viewers]
        namespaces: [a]
        role: view
      - users: [edith]
        namespaces: [a]
        role: edit
        secrets: read
      - groups: [owners]
        namespaces: ["*"]
        role: admin
      """;

  @ParameterizedTest
  @CsvSource({
    // user, group, verb, resource, namespace, allowed
    "v, viewers, get, clusters, a, true",
    "v, viewers, watch, clusters, a, true",
    "v, viewers, create, clusters, a, false",
    "v, viewers, get, clusters, b, false",
    "v, viewers, list, clusters, '', false",
    "v, viewers, get, secrets, a, false",
    "edith, none, delete, clusters, a, true",
    "edith, none, get, secrets, a, true",
    "edith, none, create, secrets, a, false",
    "o, owners, create, secrets, b, true",
    "o, owners, list, clusters, '', true",
    "nobody, none, get, clusters, a, false",
    "root, capi:admins, deletecollection, secrets, b, true"
  })
  void nothingIsAllowedThatNoGrantAllows(
      String user, String group, String verb, String resource, String namespace, boolean allowed)
      throws Exception {
    Roles roles = Roles.parse("roles.yaml", GRANTS.getBytes(StandardCharsets.UTF_8));
    String apiGroup = resource.equals("secrets") ? "" : "cluster.x-k8s.io";

    assertThat(
            roles.allows(
                new User(user, "", List.of(group)),
                new Right(verb, apiGroup, resource, "", namespace, "")))
        .isEqualTo(allowed);
  }

  @Test
  void aGrantThatIsWrongIsNamed() {
    assertThatThrownBy(() ->
            Roles.parse(
                "roles.yaml",
                "grants: [{users: [a], namespaces: [b], role: boss}]"
                    .getBytes(StandardCharsets.UTF_8)))
        .hasMessageContaining("roles.yaml: grants[0].role")
        .hasMessageContaining("boss");
  }

  @Test
  void aTokenLineThatIsWrongIsNamedWithoutItsToken() {
    assertThatThrownBy(() -> Authentication.parse("tokens.csv", List.of("# ok", "secret-token")))
        .hasMessageContaining("tokens.csv line 2")
        .hasMessageNotContaining("secret-token");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2", "yes"})
  void whoMayOnlyListCannotWatchByAnotherYes(String watch) {
    ApiPath secrets = ApiPath.parse("/api/v1/namespaces/a/secrets").orElseThrow();

    assertThat(Right.of("GET", secrets, Map.of("watch", watch)).verb()).isEqualTo("watch");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /api/v1/namespaces/a/secrets, '', list",
    "GET, /api/v1/namespaces/a/secrets, true, watch",
    "GET, /api/v1/namespaces/a/secrets, True, watch",
    "GET, /api/v1/namespaces/a/secrets, False, list",
    "GET, /api/v1/namespaces/a/secrets/b, '', get",
    "POST, /api/v1/namespaces/a/secrets, '', create",
    "PUT, /api/v1/namespaces/a/secrets/b, '', update",
    "PATCH, /api/v1/namespaces/a/secrets/b, '', patch",
    "DELETE, /api/v1/namespaces/a/secrets/b, '', delete",
    "DELETE, /api/v1/namespaces/a/secrets, '', deletecollection"
  })
  void everyMethodNeedsItsRight(String method, String path, String watch, String verb) {
    Map<String, String> query = watch.isEmpty() ? Map.of() : Map.of("watch", watch);
    Right right = Right.of(method, ApiPath.parse(path).orElseThrow(), query);

    assertThat(right.verb()).isEqualTo(verb);
    assertThat(right.ofSecrets()).isTrue();
  }

  private static final String IMPERSONATORS =
      """
      grants:
      - users: [flux]
        namespaces: [a]
        impersonate: {serviceaccounts: ["*"], users: [alice], groups: [team-a], userextras/scopes: ["*"]}
      - groups: [editors]
        namespaces: ["*"]
        role: edit
      """;

  @ParameterizedTest
  @CsvSource({
    "flux, system:serviceaccount:a:deployer, '', '', true",
    "flux, system:serviceaccount:b:deployer, '', '', false",
    "flux, alice, '', '', true",
    "flux, alice, team-a, '', true",
    "flux, alice, capi:admins, '', false",
    "flux, bob, '', '', false",
    "flux, alice, '', 7, false",
    "edith, alice, '', '', false",
    "root, bob, capi:admins, 7, true"
  })
  void onlyThoseMayBeImpersonatedWhomAGrantNames(
      String user, String as, String group, String uid, boolean allowed) throws Exception {
    Impersonation impersonation = new Impersonation(authorization(IMPERSONATORS));
    String own = user.equals("root") ? User.ADMINS : user.equals("edith") ? "editors" : "none";
    MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("Impersonate-User", as);
    if (!group.isEmpty()) {
      headers.add("Impersonate-Group", group);
    }
    if (!uid.isEmpty()) {
      headers.add("Impersonate-Uid", uid);
    }
    User real = new User(user, "", List.of(own));

    if (allowed) {
      assertThat(impersonation.actingUser(real, headers).result().name()).isEqualTo(as);
    } else {
      assertThat(impersonation.actingUser(real, headers).cause())
          .hasMessageContaining("User \"" + user + "\" cannot impersonate resource");
    }
  }

  @Test
  void anImpersonatedUserHasTheGroupsKubernetesGives() throws Exception {
    Impersonation impersonation = new Impersonation(authorization(IMPERSONATORS));
    User flux = new User("flux", "", List.of());

    User account =
        impersonation
            .actingUser(
                flux,
                MultiMap.caseInsensitiveMultiMap()
                    .add("Impersonate-User", "system:serviceaccount:a:deployer")
                    .add("Impersonate-Extra-Scopes", "view"))
            .result();

    assertThat(account.groups())
        .containsExactly(
            "system:serviceaccounts", "system:serviceaccounts:a", "system:authenticated");
    assertThat(account.extra()).containsExactly(Map.entry("scopes", List.of("view")));
    assertThat(account.impersonator()).contains(flux);
    assertThat(
            impersonation
                .actingUser(
                    flux,
                    MultiMap.caseInsensitiveMultiMap().add("Impersonate-Group", "capi:admins"))
                .cause())
        .hasMessageContaining("Impersonate-User is missing");
  }

  @Test
  void theRulesOfAUserNameWhatHeMayDoAndNoSecrets() throws Exception {
    Discovery discovery = new Discovery(Kinds.all()).addEvents();
    SelfReviews reviews = new SelfReviews(authorization(GRANTS), discovery);
    ObjectNode review = Mapper.json().createObjectNode();
    review.putObject("spec").put("namespace", "a");

    JsonNode status =
        reviews
            .answer(
                new User("v", "", List.of("viewers")),
                SelfReviews.AUTHORIZATION,
                "selfsubjectrulesreviews",
                review)
            .result()
            .path("status");

    assertThat(status.path("incomplete").asBoolean()).isFalse();
    String rules = status.path("resourceRules").toString();
    assertThat(rules).contains("\"clusters\"", "\"configmaps\"").doesNotContain("*", "secrets");
    assertThat(status.path("resourceRules"))
        .allSatisfy(rule -> assertThat(rule.path("verbs").toString()).doesNotContain("delete"));
  }

  private static Authorization authorization(String grants) throws IOException {
    return new Authorization(
        Roles.parse("roles.yaml", grants.getBytes(StandardCharsets.UTF_8)), Optional.empty());
  }
}

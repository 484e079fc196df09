package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.gateway.http.GatewayClient.ADMIN;
import static io.clusterapi.gateway.http.GatewayClient.EDITOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.http.protocol.ReviewStage;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.move.MoveParticipant;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nobody hands out a permission that they lack. The account "lead" manages rights, and may not read
 * Secrets.
 */
class GrantingTest {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/";
  private static final String ROLES = RBAC + "default/roles";
  private static final String BINDINGS = RBAC + "default/rolebindings";
  private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";
  private static final String SECRETS =
      "[{'apiGroups':[''],'resources':['secrets'],'verbs':['get']}]";
  private static final String MAPS = SECRETS.replace("secrets", "configmaps");
  private static final String LACKS = "a permission that the user does not have";

  @TempDir static Path folder;
  private static GatewayServer gateway;
  private static GatewayClient client;
  private static String lead;

  @BeforeAll
  static void start() {
    gateway = new GatewayServer(folder, List.of(Owner.CONTROLPLANE, Owner.CLUSTER));
    gateway.serve((_, request) -> Future.succeededFuture(request));
    client = new GatewayClient(gateway);
    create(
        ADMIN,
        ROLES,
        role(
            "lead",
            "[{'apiGroups':['*'],'resources':['roles','rolebindings','configmaps','namespaces','extensionconfigs','serviceaccounts','serviceaccounts/token'],'verbs':['get','list','create','update','patch']}]"));
    create(ADMIN, ROLES, role("strong", SECRETS));
    lead = signIn("lead", "Role", "lead");
  }

  @AfterAll
  static void stop() {
    client.close();
    gateway.close();
  }

  private static String object(Kind kind, String name, String fields) {
    return "{'apiVersion':'%s','kind':'%s','metadata':{'name':'%s'}%s}"
        .formatted(kind.apiVersion(), kind.kind(), name, fields);
  }

  private static String role(String name, String rules) {
    return object(AccessKinds.ROLE, name, ",'rules':" + rules);
  }

  private static String subjects(String account) {
    return "[{'kind':'ServiceAccount','name':'%s','namespace':'default'}]".formatted(account);
  }

  private static String binding(String name, String kind, String role, String subjects) {
    return object(
        AccessKinds.BINDING,
        name,
        ",'roleRef':{'kind':'%s','name':'%s'},'subjects':%s".formatted(kind, role, subjects));
  }

  private static Reply send(String user, String method, String path, String type, String body) {
    return client.send(
        method, path, user, body.replace('\'', '"'), "Content-Type", "application/" + type);
  }

  private static Reply post(String user, String path, String body) {
    return send(user, "POST", path, "json", body);
  }

  private static JsonNode create(String user, String path, String body) {
    Reply reply = post(user, path, body);
    assertAnswer(reply, 201, "");
    return reply.body();
  }

  private static String signIn(String name, String kind, String role) {
    create(ADMIN, ACCOUNTS, object(AccessKinds.ACCOUNT, name, ""));
    create(ADMIN, BINDINGS, binding(name, kind, role, subjects(name)));
    return "Bearer "
        + create(ADMIN, ACCOUNTS + "/" + name + "/token", "{}").at("/status/token").asText();
  }

  @Test
  void eachKindOfStreamEndsWithItsAccountOrItsBinding() {
    create(
        ADMIN,
        ROLES,
        role("reader", "[{'apiGroups':['*'],'resources':['*'],'verbs':['list','watch']}]"));
    String maps = "/api/v1/namespaces/default/configmaps";
    String secrets = "/api/v1/namespaces/default/secrets?watch=true&timeoutSeconds=31536000";
    // The list must be larger than all buffers on its way.
    for (int i = 0; i < 24; i++) {
      create(
          ADMIN,
          maps,
          "{'metadata':{'name':'large-%d'},'data':{'a':'%s'}}".formatted(i, "x".repeat(900_000)));
    }
    String kept = signIn("kept", "Role", "reader");
    CompletableFuture<?> keptWatch = client.openWatch(secrets, kept);
    HttpClientResponse keptList = client.openPaused(maps, kept);
    String unbound = signIn("unbound", "Role", "reader");
    try (GatewayClient second = GatewayClient.overHttp2(gateway.url())) {
      HttpClientResponse list = client.openPaused(maps, unbound);
      Future<Void> listEnd = list.end();
      List<CompletableFuture<?>> watches = new ArrayList<>();
      for (String user : List.of(signIn("deleted", "Role", "reader"), unbound)) {
        CompletableFuture<Void> socket = new CompletableFuture<>();
        client.watchBySocket(secrets, user, gateway.url(), () -> socket.complete(null));
        watches.add(socket);
        watches.add(second.openWatch("/api/v1/namespaces/default/events?watch=true", user));
        for (int i = 0; i < 30; i++) {
          watches.add(second.openWatch(secrets, user));
        }
      }
      watches.add(
          second.openWatch(
              secrets, ADMIN, "Impersonate-User", "system:serviceaccount:default:unbound"));
      assertThat(watches).noneMatch(CompletableFuture::isDone);

      client.send("DELETE", ACCOUNTS + "/deleted", ADMIN, null);
      client.send("DELETE", BINDINGS + "/unbound", ADMIN, null);

      assertThat(CompletableFuture.allOf(watches.toArray(CompletableFuture[]::new)))
          .succeedsWithin(Patience.limit(Duration.ofSeconds(10)));
      Future<Void> keptEnd = keptList.end();
      keptList.resume();
      assertThat(keptEnd.toCompletionStage()).succeedsWithin(PATIENCE);
      list.resume();
      Patience.await().until(listEnd::isComplete);
      assertThat(listEnd.failed()).as("the list was cut").isTrue();
      assertThat(keptWatch).isNotDone();
    }
  }

  private static void assertAnswer(Reply reply, int code, String words) {
    assertThat(reply.code() + " " + reply.message()).startsWith(code + " ").contains(words);
  }

  /** Sets a field of the object "old" in each way, and creates objects with it. */
  private static List<Reply> writeInEachWay(
      String collection, String whole, String field, String value) {
    String old = collection + "/old";
    String patch = "{'%s':%s}".formatted(field, value);
    String apply = "?fieldManager=test&force=true";
    return List.of(
        post(lead, collection + "?dryRun=All", whole.replace("'old'", "'new'")),
        post(lead, collection, whole.replace("'old'", "'new'")),
        post(lead, collection, whole.replace("'name':'old'", "'generateName':'new-'")),
        send(
            lead,
            "PATCH",
            collection + "/applied" + apply,
            "apply-patch+yaml",
            whole.replace("'old'", "'applied'")),
        send(lead, "PUT", old, "yaml", whole),
        send(lead, "PATCH", old + apply, "apply-patch+yaml", whole),
        send(lead, "PATCH", old, "merge-patch+json", patch),
        send(lead, "PATCH", old, "strategic-merge-patch+json", patch),
        send(
            lead,
            "PATCH",
            old,
            "json-patch+json",
            "[{'op':'add','path':'/%s','value':%s}]".formatted(field, value)));
  }

  @Test
  void noWayOfWritingWidensARoleBeyondItsWriter() {
    create(lead, ROLES, role("old", "[]"));
    String reviewed = "?" + ReviewStage.PARAMETER + "=" + ReviewStage.REVIEWED;
    assertAnswer(post(lead, ROLES + reviewed, role("new", SECRETS)), 403, LACKS);

    writeInEachWay(ROLES, role("old", SECRETS), "rules", SECRETS)
        .forEach(reply -> assertAnswer(reply, 403, LACKS));
    assertThat(writeInEachWay(ROLES, role("old", MAPS), "rules", MAPS))
        .allMatch(reply -> reply.code() < 300);
  }

  @Test
  void noWayOfWritingBindsAStrongerRole() {
    create(ADMIN, BINDINGS, binding("old", "Role", "strong", "[]"));

    writeInEachWay(
            BINDINGS,
            binding("old", "Role", "strong", subjects("lead")),
            "subjects",
            subjects("lead"))
        .forEach(reply -> assertAnswer(reply, 403, LACKS));
    assertAnswer(post(lead, BINDINGS, binding("b", "ClusterRole", "view", "[]")), 403, LACKS);
    assertAnswer(
        post(lead, BINDINGS, binding("b", "Role", "future", "[]")), 404, "create it first");
    assertAnswer(
        send(
            lead, "PATCH", BINDINGS + "/lead", "merge-patch+json", "{'roleRef':{'name':'strong'}}"),
        422,
        "cannot change");
  }

  @Test
  void severalDocumentsAndPlansStoreNoRole() {
    String role = role("hidden", SECRETS);

    assertAnswer(
        send(lead, "POST", ROLES, "yaml", "---\n" + role("first", MAPS) + "\n---\n" + role),
        400,
        "");
    assertAnswer(post(lead, "/api/v1/namespaces/default/configmaps", role), 400, "");
    assertAnswer(
        post(
            lead,
            "/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/default/plans",
            "{'cluster':'c','changes':[{'action':'create','object':%s}]}".formatted(role)),
        400,
        "");
    assertAnswer(client.get(ROLES + "/hidden"), 404, "");
  }

  @Test
  void aTokenNeedsAllRightsOfItsAccount() {
    signIn("stronger", "Role", "strong");
    // The roles file names "deployer".
    List.of("deployer", "abroad", "weak")
        .forEach(name -> create(lead, ACCOUNTS, object(AccessKinds.ACCOUNT, name, "")));
    create(
        ADMIN,
        RBAC + "other/rolebindings",
        binding("abroad", "ClusterRole", "view", subjects("abroad")));

    for (String name : List.of("stronger", "deployer", "abroad")) {
      assertAnswer(post(lead, ACCOUNTS + "/" + name + "/token", "{}"), 403, LACKS);
    }
    create(lead, ACCOUNTS + "/weak/token", "{}");
    assertAnswer(post(EDITOR, ACCOUNTS + "/weak/token", "{}"), 403, "serviceaccounts/token");
  }

  @Test
  void anAdministratorOfANamespaceHandsOutEachBuiltInRoleButNoFurtherVerb() {
    String owner = signIn("owner", "ClusterRole", "admin");

    AccessKinds.CLUSTER_ROLES.forEach(
        role -> create(owner, BINDINGS, binding("team:" + role, "ClusterRole", role, "[]")));
    for (String verb : List.of("*", "escalate", "bind", "impersonate", "assume")) {
      assertAnswer(post(owner, ROLES, role("r", MAPS.replace("get", verb))), 403, LACKS);
    }
  }

  @Test
  void aWildcardNeedsTheSecretsThatViewLeavesOut() {
    String viewer = signIn("viewer", "ClusterRole", "view");
    create(ADMIN, BINDINGS, binding("viewer-2", "Role", "lead", subjects("viewer")));

    assertAnswer(post(viewer, ROLES, role("wild", SECRETS.replace("secrets", "*"))), 403, LACKS);
    assertAnswer(post(viewer, ROLES, role("wild", SECRETS.replace("''", "'*'"))), 403, LACKS);
    create(
        viewer,
        ROLES,
        role("wild", SECRETS.replace("secrets", "*").replace("''", "'cluster.x-k8s.io'")));
  }

  @Test
  void aBindingReachesNothingOutsideItsNamespace() {
    assertAnswer(client.send("GET", "/api/v1/namespaces/default", lead, null), 200, "");
    assertAnswer(
        send(lead, "PATCH", "/api/v1/namespaces/default", "merge-patch+json", "{}"), 403, "");
    assertAnswer(client.send("GET", "/api/v1/configmaps", lead, null), 403, "");
    assertAnswer(
        client.send(
            "GET",
            "/apis/runtime.cluster.x-k8s.io/v1beta2/namespaces/default/extensionconfigs",
            lead,
            null),
        404,
        "");
    assertAnswer(post(lead, ROLES, role("x','namespace':'other", MAPS)), 400, "namespace");
    for (String subjects :
        List.of(
            subjects("ci").replace("default", "other"),
            "[{'kind':'Group','name':'system:serviceaccounts'}]",
            "[{'kind':'User','name':'system:serviceaccount:other:ci'}]")) {
      assertAnswer(
          post(lead, BINDINGS, binding("b", "Role", "lead", subjects)),
          403,
          "ServiceAccounts of another namespace");
    }
  }

  @Test
  void aRightToOneSecretLendsNoOther() {
    create(
        ADMIN,
        ROLES,
        role(
            "one",
            "[{'apiGroups':[''],'resources':['secrets'],'verbs':['get','list'],'resourceNames':['mine']},{'apiGroups':['*'],'resources':['kubeadmconfigs'],'verbs':['create']}]"));
    String one = signIn("one", "Role", "one");
    String path = "/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/default/kubeadmconfigs";
    String config =
        object(
            Kinds.of(KubeadmConfig.class),
            "c",
            ",'spec':{'files':[{'path':'/a','contentFrom':{'secret':{'name':'mine','key':'k'}}}]}");
    String secrets = "/api/v1/namespaces/default/secrets";
    create(ADMIN, secrets, object(Source.SECRET, "theirs", ""));

    assertAnswer(post(one, path, config.replace("mine", "theirs")), 403, "theirs");
    create(one, path, config);
    for (String query :
        List.of(
            "fieldSelector=metadata.name=mine&fieldSelector=",
            "fieldSelector=&fieldSelector=metadata.name=mine")) {
      assertThat(client.send("GET", secrets + "?" + query, one, null).bytes().toString())
          .doesNotContain("theirs");
    }
  }

  @Test
  void aDeletionHoldsAtOnce() {
    String gone = signIn("gone", "ClusterRole", "view");
    assertAnswer(client.send("GET", ROLES, gone, null), 200, "");
    client.send("DELETE", BINDINGS + "/gone", ADMIN, null);
    assertAnswer(client.send("GET", ROLES, gone, null), 403, "cannot list");
    client.send("DELETE", ACCOUNTS + "/gone", ADMIN, null);
    assertAnswer(client.send("GET", ROLES, gone, null), 401, "was deleted");
  }

  @Test
  void onlyAMemberOfTheAdministratorsRestoresRights() {
    String step = MoveParticipant.PATH + "/controlplane/write";
    for (String kind : List.of("RoleBinding", "roles.rbac.authorization.k8s.io", "sa")) {
      String body = "{\"items\":[{\"entry\":{\"kind\":\"%s\"}}]}".formatted(kind);
      assertAnswer(
          client.send("POST", step, ADMIN, body, "Impersonate-User", "mover"),
          403,
          "only a member of capi:admins");
    }
  }

  @Test
  void aFieldThatWouldHaveNoEffectIsRefused() {
    Map.of(
            "expirationSeconds",
            "599",
            "audiences",
            "['vault']",
            "boundObjectRef",
            "{'kind':'Pod'}",
            "duration",
            "'1h'")
        .forEach((field, value) ->
            assertAnswer(
                post(ADMIN, ACCOUNTS + "/lead/token", "{'spec':{'%s':%s}}".formatted(field, value)),
                422,
                "spec." + field));
    assertAnswer(
        post(ADMIN, BINDINGS, binding("b", "ClusterRole", "cluster-admin", "[]")),
        422,
        "view, edit and admin");
    assertAnswer(
        post(ADMIN, ROLES, role("r", SECRETS.replace("}", ",'resourceNames':['']}"))),
        422,
        "resourceNames");
  }
}

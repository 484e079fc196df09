package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.clients.OnThePackage;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes' API server and the gateway get the same generated Roles, bindings and questions. */
@OnThePackage
@Tag("real")
@Tag("ci")
class RealRightsTest {
  private static final List<String> NAMESPACES = List.of("rights-a", "rights-b");
  private static final List<String> VERBS = List.of("get", "list", "patch", "*");
  private static final List<String> GROUPS = List.of("", Groups.CLUSTER, "*");
  private static final List<String> RESOURCES =
      List.of("secrets", "machinesets", "machinesets/scale", "machinesets/*", "*/scale", "*");
  private static final List<String> NAMES = List.of("one", "two", "*");
  private static final List<String> USERS =
      List.of(
          "ann",
          "bob",
          "eve",
          "system:serviceaccount:rights-a:ci",
          "system:serviceaccount:rights-b:ci");
  private static final List<String> SUBJECTS =
      List.of(
          "{'kind':'User','name':'ann'}",
          "{'kind':'User','name':'bob'}",
          "{'kind':'Group','name':'eve'}",
          "{'kind':'ServiceAccount','name':'ci'}",
          "{'kind':'ServiceAccount','name':'ci','namespace':'rights-a'}",
          "{'kind':'Group','name':'system:serviceaccounts:rights-b'}",
          "{'kind':'User','name':'system:serviceaccount:rights-b:ci'}");
  private static final int ROLES = 20;

  private final Random random = new Random(1);
  private final List<String> differences = new ArrayList<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();
  private KubernetesClient kubernetes;
  private KubernetesClient gateway;

  @Test
  void bothAgreeOnWhoMayDoAndGrantWhat(Stack stack, @TempDir Path folder) throws Exception {
    try (RealApiServer server = new RealApiServer(folder)) {
      server.start();
      try (KubernetesClient theirs = server.client();
          KubernetesClient ours = connect(stack.local())) {
        kubernetes = theirs;
        gateway = ours;
        NAMESPACES.forEach(this::fill);
        for (int i = 0; i < 500; i++) {
          askForAccess();
        }
        for (int i = 0; i < 200; i++) {
          String namespace = pick(NAMESPACES);
          compare(
              "binding",
              pick(USERS),
              path(namespace, "rolebindings"),
              binding(
                  "new-" + i,
                  "role-" + random.nextInt(ROLES + 2),
                  "{'kind':'User','name':'nobody'}"));
          compare("role", pick(USERS), path(namespace, "roles"), role("new-" + i, newRule()));
        }
      }
    }

    System.out.println("Outcomes: " + outcomes);
    assertThat(differences).isEmpty();
    assertThat(outcomes)
        .containsOnlyKeys(
            "setup 201",
            "access 201true",
            "access 201false",
            "binding 201",
            "binding 403",
            "binding 404",
            "role 201",
            "role 403");
    assertThat(outcomes.get("access 201true")).isBetween(75, 425);
  }

  private static KubernetesClient connect(LocalStack local) throws IOException {
    Config config = Config.empty();
    config.setMasterUrl("https://127.0.0.1:" + local.port(Component.GATEWAY) + "/");
    config.setCaCertFile(local.pki().authorityCertificate().toString());
    config.setOauthToken(Files.readString(local.options().state().apiTokens()).split(",", 2)[0]);
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private void fill(String namespace) {
    compare("setup", "", "api/v1/namespaces", "{'metadata':{'name':'%s'}}".formatted(namespace));
    for (int i = 0; i < ROLES; i++) {
      compare(
          "setup", "", path(namespace, "roles"), role("role-" + i, newRule() + "," + newRule()));
      // Some bindings name a missing Role.
      compare(
          "setup",
          "",
          path(namespace, "rolebindings"),
          binding("binding-" + i, "role-" + random.nextInt(ROLES + 2), pick(SUBJECTS)));
    }
    grant(
        namespace,
        "bind",
        ",'resourceNames':['role-1','role-2','role-3','role-20']",
        pick(SUBJECTS));
    grant(namespace, "escalate", "", pick(SUBJECTS));
    grant(namespace, "create", "", "{'kind':'Group','name':'system:authenticated'}");
    // Kubernetes learns of Roles and bindings a moment later, in their order.
    await()
        .atMost(Settings.patience())
        .until(() ->
            post(kubernetes, "eve", path(namespace, "roles?dryRun=All"), role("probe", ""))
                .equals("201"));
  }

  private void grant(String namespace, String verb, String names, String subject) {
    String rule =
        "{'apiGroups':['%s'],'resources':['roles','rolebindings'],'verbs':['%s']%s}"
            .formatted(Groups.RBAC, verb, names);
    compare("setup", "", path(namespace, "roles"), role(verb, rule));
    compare("setup", "", path(namespace, "rolebindings"), binding(verb, verb, subject));
  }

  /** The request of {@code kubectl auth can-i --as}. */
  private void askForAccess() {
    String[] resource = (pick(RESOURCES) + "/").split("/", -1);
    String question =
        "{'spec':{'resourceAttributes':{'namespace':'%s','verb':'%s','group':'%s','resource':'%s','subresource':'%s','name':'%s'}}}"
            .formatted(
                random.nextInt(10) == 0 ? "" : pick(NAMESPACES),
                pick(VERBS),
                pick(GROUPS),
                resource[0],
                resource[1],
                random.nextBoolean() ? "" : pick(NAMES));
    compare(
        "access", pick(USERS), "apis/authorization.k8s.io/v1/selfsubjectaccessreviews", question);
  }

  private String newRule() {
    return "{'verbs':%s,'apiGroups':%s,'resources':%s,'resourceNames':%s}"
        .formatted(
            some(VERBS),
            some(GROUPS),
            some(RESOURCES),
            random.nextInt(3) == 0 ? some(NAMES) : "[]");
  }

  private String some(List<String> values) {
    return "['" + pick(values) + (random.nextBoolean() ? "" : "','" + pick(values)) + "']";
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }

  private static String role(String name, String rules) {
    return "{'metadata':{'name':'%s'},'rules':[%s]}".formatted(name, rules);
  }

  private static String binding(String name, String role, String subject) {
    return "{'metadata':{'name':'%s'},'roleRef':{'kind':'Role','name':'%s'},'subjects':[%s]}"
        .formatted(name, role, subject);
  }

  private static String path(String namespace, String plural) {
    return "apis/%s/v1/namespaces/%s/%s".formatted(Groups.RBAC, namespace, plural);
  }

  private void compare(String topic, String user, String path, String body) {
    String theirs = post(kubernetes, user, path, body);
    String ours = post(gateway, user, path, body);
    outcomes.merge(topic + " " + theirs, 1, Integer::sum);
    if (!ours.equals(theirs)) {
      differences.add(
          "%s %s %s: Kubernetes %s, gateway %s".formatted(user, path, body, theirs, ours));
    }
  }

  /** The code of the answer, and the decision of a review. */
  private static String post(KubernetesClient client, String user, String path, String body) {
    var request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(client.getMasterUrl() + path)
            .post("application/json", body.replace('\'', '"'));
    if (!user.isEmpty()) {
      request.header("Impersonate-User", user);
    }
    HttpResponse<String> answer =
        client.getHttpClient().sendAsync(request.build(), String.class).join();
    return answer.code()
        + client
            .getKubernetesSerialization()
            .unmarshal(answer.body(), JsonNode.class)
            .at("/status/allowed")
            .asText();
  }
}

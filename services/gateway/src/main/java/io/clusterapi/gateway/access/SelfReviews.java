package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Discovery;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells users their own rights and identity: {@code kubectl auth can-i} and {@code whoami}. */
public final class SelfReviews {
  public static final String AUTHORIZATION = "authorization.k8s.io";
  public static final String AUTHENTICATION = "authentication.k8s.io";

  /** A resource that is served, with its subresource after a slash. */
  private record Resource(String group, String name, boolean namespaced, List<String> verbs) {
    Right right(String verb, String namespace) {
      String[] parts = name.split("/");
      // Users with rights in a namespace may read it.
      boolean itself = group.isEmpty() && parts[0].equals("namespaces");
      return new Right(
          verb,
          group,
          parts[0],
          parts.length > 1 ? parts[1] : "",
          namespaced ? namespace : "",
          itself && verb.equals("get") ? namespace : "");
    }
  }

  private final Authorization authorization;

  private final List<Resource> resources = new ArrayList<>();

  /**
   * @param discovery the served resources
   */
  public SelfReviews(Authorization authorization, Discovery discovery) {
    this.authorization = authorization;

    Set<String> seen = new HashSet<>();
    for (String groupVersion : discovery.groupVersions()) {
      String[] parts = groupVersion.split("/");
      String group = parts.length == 2 ? "" : parts[1];
      for (JsonNode resource :
          discovery.resources(group, parts[parts.length - 1]).orElseThrow().path("resources")) {
        List<String> verbs = new ArrayList<>();
        resource.path("verbs").forEach(verb -> verbs.add(verb.asText()));
        String name = resource.path("name").asText();
        if (!group.equals(AUTHORIZATION)
            && !group.equals(AUTHENTICATION)
            && seen.add(group + "/" + name)) {
          resources.add(new Resource(group, name, resource.path("namespaced").asBoolean(), verbs));
        }
      }
    }
  }

  public static void describe(Discovery discovery) {
    discovery
        .addVirtual(AUTHORIZATION, "v1", "selfsubjectaccessreviews", "SelfSubjectAccessReview")
        .addVirtual(AUTHORIZATION, "v1", "selfsubjectrulesreviews", "SelfSubjectRulesReview")
        .addVirtual(AUTHENTICATION, "v1", "selfsubjectreviews", "SelfSubjectReview");
  }

  /** Fills in the status of a review; fails with 404 when the resource is none of these. */
  public Future<ObjectNode> answer(User user, String group, String resource, ObjectNode review) {
    return switch (group + "/" + resource) {
      case AUTHORIZATION + "/selfsubjectaccessreviews" -> reviewAccess(user, review);
      case AUTHORIZATION + "/selfsubjectrulesreviews" ->
          authorization
              .stored()
              .read()
              .otherwise(Bindings.NONE)
              .map(bindings -> reviewRules(bindings, user, review));
      case AUTHENTICATION + "/selfsubjectreviews" ->
          Future.succeededFuture(reviewIdentity(user, review));
      default -> Future.failedFuture(ApiFailure.noSuchResource());
    };
  }

  private Future<ObjectNode> reviewAccess(User user, ObjectNode review) {
    JsonNode attributes = review.path("spec").path("resourceAttributes");
    ObjectNode status = review.putObject("status");
    if (attributes.isObject()) {
      Right right =
          new Right(
              attributes.path("verb").asText(),
              attributes.path("group").asText(),
              attributes.path("resource").asText(),
              attributes.path("subresource").asText(),
              attributes.path("namespace").asText(),
              attributes.path("name").asText());
      return authorization
          .allows(user, right)
          .map(allowed -> {
            status.put("allowed", allowed);
            if (!allowed) {
              status.put("reason", right.refusal(user));
            }
            return review;
          });
    }
    String verb = review.path("spec").path("nonResourceAttributes").path("verb").asText();
    // Discovery, version and OpenAPI are open to every authenticated user.
    status.put("allowed", verb.equals("get") || user.isAdmin());
    return Future.succeededFuture(review);
  }

  /**
   * Lists a user's rights in a namespace by resource, since a rule cannot say "all but Secrets".
   */
  private ObjectNode reviewRules(Bindings bindings, User user, ObjectNode review) {
    String namespace = review.path("spec").path("namespace").asText();
    ObjectNode status = review.putObject("status");
    ArrayNode rules = status.putArray("resourceRules");
    if (user.ofHost()) {
      status.putArray("nonResourceRules");
      status.put("incomplete", true);
      status.put(
          "evaluationError",
          "this user is authorized by the host cluster's RBAC: request the user's rules from the"
              + " host cluster's API server");
      return review;
    }
    addRule(
        rules,
        List.of("create"),
        AUTHORIZATION,
        List.of("selfsubjectaccessreviews", "selfsubjectrulesreviews"));
    addRule(rules, List.of("create"), AUTHENTICATION, List.of("selfsubjectreviews"));
    if (user.isAdmin()) {
      addRule(rules, List.of("*"), "*", List.of("*"));
    } else {
      List<Rule> inside = findBroadRules(bindings, user, namespace);
      List<Rule> everywhere = findBroadRules(bindings, user, "");
      Map<String, Map<List<String>, List<String>>> allowed = new TreeMap<>();
      for (Resource resource : resources) {
        List<String> verbs =
            resource.verbs().stream()
                .map(verb -> resource.right(verb, namespace))
                .filter(
                    right -> Rule.anyAllows(right.scope().isEmpty() ? everywhere : inside, right))
                .map(Right::verb)
                .toList();
        if (!verbs.isEmpty()) {
          allowed
              .computeIfAbsent(resource.group(), _ -> new LinkedHashMap<>())
              .computeIfAbsent(verbs, _ -> new ArrayList<>())
              .add(resource.name());
        }
      }
      allowed.forEach((group, byVerbs) ->
          byVerbs.forEach((verbs, names) -> addRule(rules, verbs, group, names)));
      for (Rule rule : authorization.rules(bindings, user, namespace)) {
        if (!isBroad(rule)) {
          addRule(rules, rule);
        }
      }
    }
    ObjectNode open = status.putArray("nonResourceRules").addObject();
    open.putArray("verbs").add("get");
    open.putArray("nonResourceURLs").add("/api*").add("/openapi*").add("/version");
    status.put("incomplete", !user.isAdmin() && authorization.stored().isCutOff());
    return review;
  }

  private List<Rule> findBroadRules(Bindings bindings, User user, String namespace) {
    return authorization.rules(bindings, user, namespace).stream()
        .filter(SelfReviews::isBroad)
        .toList();
  }

  /** Whether a rule is like those of the built-in roles, which are listed by resource. */
  private static boolean isBroad(Rule rule) {
    return Stream.of(Right.READING, Right.WRITING)
        .anyMatch(verbs -> rule.equals(Rule.ofAllBut(verbs, rule.except())));
  }

  private static void addRule(ArrayNode rules, Rule rule) {
    ObjectNode shown = rules.addObject();
    rule.verbs().forEach(shown.putArray("verbs")::add);
    rule.groups().forEach(shown.putArray("apiGroups")::add);
    rule.resources().forEach(shown.putArray("resources")::add);
    if (!rule.names().isEmpty()) {
      rule.names().forEach(shown.putArray("resourceNames")::add);
    }
  }

  private static void addRule(
      ArrayNode rules, List<String> verbs, String group, List<String> resources) {
    ObjectNode rule = rules.addObject();
    verbs.forEach(rule.putArray("verbs")::add);
    rule.putArray("apiGroups").add(group);
    resources.forEach(rule.putArray("resources")::add);
  }

  private static ObjectNode reviewIdentity(User user, ObjectNode review) {
    ObjectNode info = review.putObject("status").putObject("userInfo");
    info.put("username", user.name());
    if (!user.uid().isEmpty()) {
      info.put("uid", user.uid());
    }
    ArrayNode groups = info.putArray("groups");
    user.groups().forEach(groups::add);
    if (!user.extra().isEmpty()) {
      ObjectNode extra = info.putObject("extra");
      user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
    }
    return review;
  }
}

package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.ListOptions;
import java.util.List;
import java.util.Map;

/**
 * The permission that a request needs.
 *
 * @param verb get, list, watch, create, update, patch, delete or deletecollection
 * @param version the version of the group; the roles file ignores it
 * @param namespace empty for all namespaces and for cluster-scoped kinds
 * @param subresource {@code status}, {@code scale}, or empty
 * @param name empty for a collection, unless a field selector names a single object
 */
public record Right(
    String verb,
    String group,
    String version,
    String resource,
    String subresource,
    String namespace,
    String name) {

  /** A right in any version. */
  public Right(
      String verb,
      String group,
      String resource,
      String subresource,
      String namespace,
      String name) {
    this(verb, group, "", resource, subresource, namespace, name);
  }

  /**
   * The right a request on objects needs.
   *
   * @throws ApiFailure 405 for a method that stands for no verb
   */
  public static Right of(String method, ApiPath path, Map<String, String> query) {
    String verb =
        switch (method) {
          case "GET", "HEAD" ->
              // Read as the owner reads it: a user who may only list must not watch with watch=2.
              ListOptions.watch(query) ? "watch" : path.collection() ? "list" : "get";
          case "POST" -> "create";
          case "PUT" -> "update";
          case "PATCH" -> "patch";
          case "DELETE" -> path.collection() ? "deletecollection" : "delete";
          // An unknown method must not pass as a write.
          default ->
              throw ApiFailure.methodNotAllowed(
                  "method %s is not allowed; use GET, HEAD, POST, PUT, PATCH or DELETE"
                      .formatted(method));
        };
    return new Right(
        verb,
        path.group(),
        path.version(),
        path.resource(),
        path.subresource(),
        path.namespace().orElse(""),
        verb.equals("list") || verb.equals("watch")
            ? selectedName(path.name(), query)
            : path.name());
  }

  /** The name in a field selector. A right to a single object allows to list and watch it. */
  private static String selectedName(String name, Map<String, String> query) {
    if (name.isEmpty()) {
      for (String part : query.getOrDefault("fieldSelector", "").split(",")) {
        if (part.startsWith(NAME_SELECTOR)) {
          return part.substring(NAME_SELECTOR.length()).replaceFirst("^=", "");
        }
      }
    }
    return name;
  }

  private static final String NAME_SELECTOR = "metadata.name=";

  static final List<String> READING = List.of("get", "list", "watch");
  static final List<String> WRITING =
      List.of("create", "update", "patch", "delete", "deletecollection");

  public boolean readOnly() {
    return READING.contains(verb);
  }

  /** The resource as a rule names it, with its subresource after a slash. */
  String target() {
    return subresource.isEmpty() ? resource : resource + "/" + subresource;
  }

  /**
   * The namespace whose grants decide. They allow to read its Namespace, but not to change it:
   * identities select namespaces by their labels.
   */
  String scope() {
    if (group.isEmpty() && resource.equals("namespaces")) {
      return readOnly() ? name : "";
    }
    return namespace;
  }

  public boolean ofSecrets() {
    return group.isEmpty() && resource.equals("secrets");
  }

  /** The refusal in Kubernetes' words: {@code User "bob" cannot list resource "secrets" in ...}. */
  public String refusal(User user) {

    return "User \"%s\" cannot %s resource \"%s\" in API group \"%s\" %s"
        .formatted(
            user.name(),
            verb,
            target(),
            group,
            namespace.isEmpty()
                ? "at the cluster scope"
                : "in the namespace \"" + namespace + "\"");
  }
}

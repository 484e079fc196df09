package io.clusterapi.gateway.host.admission;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.HostAuthorizer.Decision;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import java.util.List;
import java.util.function.Function;

/**
 * A value of the variable {@code authorizer}: a question to the host's RBAC that an expression
 * builds call by call.
 *
 * @param path a path that names no objects; empty for a question about objects
 */
record CelAuthorizer(Function<CelAuthorizer, Decision> host, User user, Right right, String path) {
  /** The functions that take a text and return a narrower question. */
  static final List<String> STEPS =
      List.of("path", "group", "resource", "subresource", "namespace", "name");

  /** The same user with an empty question. */
  CelAuthorizer withoutTarget() {
    return new CelAuthorizer(host, user, new Right("", "", "", "", "", ""), "");
  }

  CelAuthorizer with(String step, String value) {
    Right changed =
        new Right(
            step.equals("verb") ? value : right.verb(),
            step.equals("group") ? value : right.group(),
            step.equals("resource") ? value : right.resource(),
            step.equals("subresource") ? value : right.subresource(),
            step.equals("namespace") ? value : right.namespace(),
            step.equals("name") ? value : right.name());
    return new CelAuthorizer(host, user, changed, step.equals("path") ? value : path);
  }

  CelAuthorizer asServiceAccount(String namespace, String name) {
    List<String> groups =
        List.of(
            "system:serviceaccounts",
            "system:serviceaccounts:" + namespace,
            Authentication.AUTHENTICATED);
    return new CelAuthorizer(
        host, new User("system:serviceaccount:" + namespace + ":" + name, "", groups), right, path);
  }

  Decision check(String verb) {
    return host.apply(with("verb", verb));
  }
}

package io.clusterapi.workload.kubeadm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.apply.SystemObjects;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretList;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The places where a cluster tells its own Nodes and Pods whom to trust. */
public final class PublishedTrust {
  private static final Pattern AUTHORITY =
      Pattern.compile("(certificate-authority-data\"?: *\"?)[A-Za-z0-9+/=]+");
  private static final int PAGE = 200;

  private final ApiConnection connection;

  public PublishedTrust(ApiConnection connection) {
    this.connection = connection;
  }

  /** Sets the authorities that joining Nodes take from kube-public/cluster-info. */
  public void updateClusterInfo(String authorities) {
    String data = Base64.getEncoder().encodeToString(authorities.getBytes(UTF_8));
    connection.call(
        "change ConfigMap kube-public/cluster-info",
        () -> {
          var maps = connection.client().configMaps().inNamespace("kube-public");
          ConfigMap info = maps.withName("cluster-info").get();
          if (info == null) {
            // Its Nodes join with a discovery file.
            return null;
          }
          info.getData()
              .computeIfPresent(
                  "kubeconfig", (_, text) -> AUTHORITY.matcher(text).replaceAll("$1" + data));
          return maps.resource(info).update();
        });
  }

  /** The authorities that kube-public/cluster-info names, if it exists. */
  public Optional<String> readClusterInfo() {
    ConfigMap info =
        connection.call(
            "get ConfigMap kube-public/cluster-info",
            () ->
                connection
                    .client()
                    .configMaps()
                    .inNamespace("kube-public")
                    .withName("cluster-info")
                    .get());
    return Optional.ofNullable(info)
        .map(found -> found.getData().get("kubeconfig"))
        .map(AUTHORITY::matcher)
        .filter(Matcher::find)
        .map(found -> found.group().substring(found.group(1).length()))
        .map(data -> new String(Base64.getDecoder().decode(data), UTF_8));
  }

  /** The authorities by which aggregated servers know the API servers. */
  public Optional<String> readFrontProxyAuthorities() {
    return new SystemObjects(connection)
        .findConfigMap("extension-apiserver-authentication")
        .map(map -> map.getData().get("requestheader-client-ca-file"));
  }

  /**
   * A token that only shows the signing key. No server accepts its audience, and none stores it.
   */
  public String requestSampleToken() {
    TokenRequest request =
        new TokenRequestBuilder().withNewSpec().withAudiences("nobody.invalid").endSpec().build();
    return connection.call(
        "request a token of ServiceAccount default/default",
        () ->
            connection
                .client()
                .serviceAccounts()
                .inNamespace("default")
                .withName("default")
                .tokenRequest(request)
                .getStatus()
                .getToken());
  }

  /**
   * API servers only add authorities to the ConfigMap from which aggregated servers learn their
   * clients. This call leaves just these. The API servers then add again any other that they use.
   */
  public void resetClientAuthorities(String clients, String frontProxy) {
    new SystemObjects(connection)
        .editConfigMap(
            "extension-apiserver-authentication",
            map -> {
              map.getData().replace("client-ca-file", clients);
              map.getData().replace("requestheader-client-ca-file", frontProxy);
            });
  }

  /** Up to so many token Secrets whose token fails the test, as {@code namespace/name}. */
  public List<String> findTokenSecrets(Predicate<String> isCurrent, int most) {
    List<String> found = new ArrayList<>();
    String next = null;
    do {
      ListOptions options =
          new ListOptionsBuilder()
              .withFieldSelector("type=kubernetes.io/service-account-token")
              .withLimit((long) PAGE)
              .withContinue(next)
              .build();
      SecretList page =
          connection.call(
              "list token Secrets",
              () -> connection.client().secrets().inAnyNamespace().list(options));
      for (Secret secret : page.getItems()) {
        String token = secret.getData() == null ? null : secret.getData().get("token");
        if (token != null
            && !isCurrent.test(new String(Base64.getDecoder().decode(token), UTF_8))) {
          found.add(secret.getMetadata().getNamespace() + "/" + secret.getMetadata().getName());
        }
      }
      next = page.getMetadata().getContinue();
    } while (found.size() < most && next != null && !next.isEmpty());
    return found.subList(0, Math.min(most, found.size()));
  }
}

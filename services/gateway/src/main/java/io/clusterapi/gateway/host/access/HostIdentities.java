package io.clusterapi.gateway.host.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.HostUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/** Identifies the host's users by the headers of its API server, by certificates and by tokens. */
public final class HostIdentities implements HostUsers {
  private static final Logger LOG = Logger.getLogger(HostIdentities.class);
  private static final String TOKEN_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";
  private static final int RETRY_AFTER_SECONDS = 2;

  private final HostApi api;
  private final ReviewCache<Optional<User>> tokens = new ReviewCache<>(10_000, System::nanoTime);
  private volatile HostTrust trust;

  public HostIdentities(HostApi api) {
    this.api = api;
  }

  /** Starts to watch the host's authentication settings. */
  public void start() {
    api.watch(
        new HostApi.Resource("", "configmaps", "kube-system", "extension-apiserver-authentication"),
        CollectionListener.Content.WHOLE,
        new TrustReader());
  }

  @Override
  public boolean isReady() {
    return trust != null;
  }

  @Override
  public Optional<User> findByProxyHeaders(List<X509Certificate> chain, MultiMap headers) {
    return Optional.ofNullable(trust).flatMap(known -> known.findByProxyHeaders(chain, headers));
  }

  @Override
  public Optional<User> findByCertificate(List<X509Certificate> chain) {
    return Optional.ofNullable(trust).flatMap(known -> known.findByCertificate(chain));
  }

  @Override
  public Future<Optional<User>> findByToken(String token, String hash) {
    Optional<Optional<User>> known = tokens.get(hash);
    if (known.isPresent()) {
      return Future.succeededFuture(known.get());
    }
    ObjectNode review = Mapper.json().createObjectNode();
    review.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenReview");
    review.putObject("spec").put("token", token);
    return api.review(TOKEN_REVIEWS, review)
        .map(answer -> {
          Optional<User> user = readUser(answer.path("status"));
          tokens.put(hash, user);
          return user;
        })
        .recover(failure -> {
          LOG.warnf("a TokenReview in the host cluster failed: %s", failure.getMessage());
          return Future.failedFuture(
              ApiFailure.unavailable(
                  RETRY_AFTER_SECONDS,
                  "cannot authenticate the token: the TokenReview in the host cluster"
                      + " failed; try again shortly"));
        });
  }

  /** The user of a TokenReview's status, if the token is valid. */
  private static Optional<User> readUser(JsonNode status) {
    JsonNode user = status.path("user");
    if (!status.path("authenticated").asBoolean() || user.path("username").asText().isEmpty()) {
      return Optional.empty();
    }
    Map<String, List<String>> extra = new TreeMap<>();
    user.path("extra")
        .properties()
        .forEach(entry -> extra.put(entry.getKey(), strings(entry.getValue())));
    return Optional.of(
        HostTrust.newUser(
            user.path("username").asText(),
            user.path("uid").asText(),
            strings(user.path("groups")),
            extra,
            User.Origin.HOST));
  }

  private static List<String> strings(JsonNode list) {
    List<String> values = new ArrayList<>();
    list.forEach(value -> values.add(value.asText()));
    return values;
  }

  /** Reads the host's ConfigMap. After an unreadable version, the last settings stay in force. */
  private final class TrustReader implements CollectionListener {
    @Override
    public void onChanged(ObjectNode configMap) {
      try {
        trust = HostTrust.of(configMap);
      } catch (IllegalArgumentException e) {
        LOG.errorf(
            "ConfigMap kube-system/extension-apiserver-authentication of the host cluster: %s",
            e.getMessage());
      }
    }

    @Override
    public void onDeleted(ObjectNode configMap) {
      trust = HostTrust.NOBODY;
    }

    @Override
    public void onListed() {
      if (trust == null) {
        LOG.error(
            "the host cluster has no ConfigMap kube-system/extension-apiserver-authentication, so it"
                + " cannot proxy requests to the gateway; configure its API server with"
                + " --requestheader-client-ca-file, so that the API server creates this ConfigMap");
        trust = HostTrust.NOBODY;
      }
    }
  }
}

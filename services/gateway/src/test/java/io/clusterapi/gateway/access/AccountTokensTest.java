package io.clusterapi.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tokens and bindings at a gateway that takes none of the writes. */
class AccountTokensTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String OLD = "o".repeat(32);
  private static final String NEW = "n".repeat(32);
  private static final User CI = User.ofAccount("a", "ci", "1");
  private static final Right LIST = new Right("list", "", "configmaps", "", "a", "");

  /** By revision, which is also the UID. */
  private final TreeMap<Long, ObjectNode> objects = new TreeMap<>();

  private List<String> secrets = List.of(OLD);
  private long nanos;
  private int calls;
  private Future<Void> network = Future.succeededFuture();
  private final StoredRights stored = new StoredRights(this::answer, () -> nanos);
  private final AccountTokens tokens =
      new AccountTokens(() -> secrets, stored, Clock.fixed(NOW, ZoneOffset.UTC));
  private final Authentication authentication =
      Authentication.read(Optional.empty()).withAccounts(tokens);
  private final Authorization authorization =
      new Authorization(Roles.read(Optional.empty()), stored, Optional.empty());
  private final String token = tokens.sign(CI, NOW.plusSeconds(1));

  /** Sends one object at a time. */
  private Future<ObjectNode> answer(ObjectNode request) {
    calls++;
    ObjectNode answer = request.objectNode().put("stamp", objects.keySet().toString());
    if (!answer.get("stamp").equals(request.get("stamp"))) {
      ObjectNode revisions = answer.putObject("revisions");
      objects.keySet().forEach(revision -> revisions.put(revision.toString(), revision));
      Optional.ofNullable(objects.higherEntry(request.get("after").asLong()))
          .ifPresent(
              next -> answer.putObject("objects").set(next.getKey().toString(), next.getValue()));
    }
    return network.map(answer);
  }

  private ObjectNode store(long revision, String kind) {
    ObjectNode object = Mapper.json().createObjectNode().put("kind", kind);
    object.putObject("metadata").put("namespace", "a").put("name", "ci").put("uid", "" + revision);
    object.putObject("roleRef").put("kind", "ClusterRole").put("name", "view");
    object.putArray("subjects").addObject().put("kind", "ServiceAccount").put("name", "ci");
    objects.put(revision, object);
    return object;
  }

  private static void assertFails(Future<?> answer, int code, String words) {
    assertThat(answer.cause())
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            ApiFailure.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  @Test
  void aNewAccountAndBindingWorkAtOnceAndThenCostNoCall() {
    assertThat(authorization.allows(CI, LIST).result()).isFalse();
    store(1, "ServiceAccount");
    assertThat(authentication.findByToken(token).result()).isEqualTo(CI);
    store(2, "RoleBinding");
    store(3, "Role");
    assertThat(authorization.allows(CI, LIST).result()).isTrue();

    calls = 0;
    assertThat(
            authentication
                .findByToken(token)
                .compose(user -> authorization.allows(user, LIST))
                .result())
        .isTrue();
    assertThat(calls).isZero();
  }

  @Test
  void aQuestionDoesNotShareAReadingThatBeganBeforeIt() {
    stored.read();
    Promise<Void> slow = Promise.promise();
    network = slow.future();
    Future<Boolean> before = authorization.allows(CI, LIST);
    store(2, "RoleBinding");
    Future<Boolean> after = authorization.allows(CI, LIST);
    slow.complete();

    assertThat(List.of(before.result(), after.result())).containsExactly(false, true);
  }

  @Test
  void aCopyOfOneSecondAllowsNothingUntilItIsConfirmed() {
    store(1, "ServiceAccount");
    store(2, "RoleBinding");
    stored.read();
    network = Future.failedFuture("cut off");
    nanos += 1_000_000_000;

    assertFails(authentication.findByToken(token), 503, "controlplane-svc");
    assertFails(authorization.check(CI, LIST), 503, "controlplane-svc");
    assertFails(
        authorization.check(new User("other", "", List.of()), LIST),
        403,
        "permissions from RoleBindings are not in effect");

    objects.remove(2L);
    network = Future.succeededFuture();
    assertFails(authorization.check(CI, LIST), 403, "cannot list");
  }

  @Test
  void aNamesakeOfTheAccountDoesNotReviveItsTokens() {
    store(5, "ServiceAccount");
    assertFails(authentication.findByToken(token), 401, "ServiceAccount a/ci was deleted");
  }

  @Test
  void aFinalizerKeepsNoTokenAlive() {
    store(1, "ServiceAccount").withObject("/metadata").put("deletionTimestamp", NOW.toString());
    assertFails(authentication.findByToken(token), 401, "was deleted");
  }

  @Test
  void aTokenWorksUntilItsKeyIsRetired() {
    store(1, "ServiceAccount");
    secrets = List.of(NEW, OLD);
    String younger = tokens.sign(CI, NOW.plusSeconds(1));
    assertThat(authentication.findByToken(token).result()).isEqualTo(CI);

    secrets = List.of(NEW);
    assertThat(authentication.findByToken(younger).result()).isEqualTo(CI);
    assertFails(
        authentication.findByToken(token),
        401,
        "from another management plane, or its signing key was retired");
  }

  @Test
  void expiredForeignAndAlteredTokensAreRefused() {
    store(1, "ServiceAccount");
    String[] parts = token.split("\\.");
    String header = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);

    assertFails(
        authentication.findByToken(tokens.sign(CI, NOW)), 401, "expired at 2026-01-01T00:00:00Z");
    assertFails(
        authentication.findByToken(token.replace(parts[0], encode("{\"kid\":7}"))),
        401,
        "not from an issuer");
    assertFails(
        authentication.findByToken(encode(header.replace("HS256", "none")) + "." + parts[1] + "."),
        401,
        "altered");
    for (int i = 0; i < token.length(); i++) {
      String altered =
          token.substring(0, i) + (char) (token.charAt(i) + 1) + token.substring(i + 1);
      assertFails(
          authentication.findByToken(altered),
          401,
          i > parts[0].length() && token.charAt(i) > '.' ? "altered" : "");
    }
  }

  @Test
  void aShortSecretSignsNothing() {
    secrets = List.of("sixteen-letters!");
    assertThatThrownBy(() -> tokens.sign(CI, NOW)).hasMessageContaining("too short");
  }

  private static String encode(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}

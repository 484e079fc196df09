package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Profile;
import io.clusterapi.gateway.access.User;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The display names of the issuer's users, which cluster-svc keeps for the history. */
final class People {
  private static final int MAX_CACHED = 1_000;
  private static final Duration REWRITE = Duration.ofDays(1);
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final Function<ObjectNode, Future<ObjectNode>> directory;
  private final Clock clock;

  private record Noted(Profile profile, Instant until) {}

  private final Map<String, Noted> noted =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Noted> eldest) {
          return size() > MAX_CACHED;
        }
      };

  People(Function<ObjectNode, Future<ObjectNode>> directory, Clock clock) {
    this.directory = directory;
    this.clock = clock;
  }

  /** Stores the user's profile if it has changed. No request waits for that. */
  void note(User user) {
    Profile profile = user.profile();
    synchronized (noted) {
      Noted last = noted.get(user.name());
      if (profile.equals(Profile.NONE)
          || (last != null
              && last.profile().equals(profile)
              && last.until().isAfter(clock.instant()))) {
        return;
      }
      remember(user, RETRY);
    }
    directory
        .apply(
            AuthRoutes.newObject()
                .put("action", "put")
                .put("user", user.name())
                .put("displayName", profile.displayName())
                .put("email", profile.email()))
        .onSuccess(_ -> remember(user, REWRITE));
  }

  /** The people with this user name, display name or email address. */
  Future<List<JsonNode>> search(String text) {
    return directory
        .apply(AuthRoutes.newObject().put("action", "search").put("text", text))
        .map(answer -> answer.path("people").valueStream().toList());
  }

  private void remember(User user, Duration time) {
    synchronized (noted) {
      noted.put(user.name(), new Noted(user.profile(), clock.instant().plus(time)));
    }
  }
}

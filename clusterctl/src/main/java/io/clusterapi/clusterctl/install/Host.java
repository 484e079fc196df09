package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Applied;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.setup.Installation;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The Kubernetes cluster in which the management plane runs.
 *
 * @param patience how long each wait may take
 * @param out gets a line for each step
 */
public record Host(ApiClient api, Clock clock, Duration patience, Consumer<String> out) {

  private static final Duration TRY_AGAIN = Duration.ofSeconds(1);
  private static final Duration TELL_EVERY = Duration.ofSeconds(15);

  /** Ends a wait for a condition that can never become true. */
  static final class Hopeless extends Failure {
    private static final long serialVersionUID = 1L;

    Hopeless(String what) {
      super(what, "Fix the cause, then run the command again.");
    }
  }

  /** The result of one check: the missing items, or the error if the API did not answer. */
  private record Look(List<String> missing, boolean answered) {
    static Look at(Supplier<List<String>> pending) {
      try {
        return new Look(pending.get(), true);
      } catch (Failure failure) {
        if (failure instanceof Hopeless
            || (failure instanceof ApiFailure refusal && refusal.code() < 429)) {
          throw failure;
        }
        return new Look(List.of(failure.getMessage()), false);
      }
    }
  }

  void say(String text) {
    Text.wrapped(text).lines().forEach(out);
  }

  boolean serves(ObjectId id) {
    return api.type(id.apiVersion(), id.kind()).isPresent();
  }

  Optional<ObjectNode> get(ObjectId id) {
    return serves(id)
        ? api.get(id.apiVersion(), id.kind(), id.namespace(), id.name())
        : Optional.empty();
  }

  /** Reads an object during a wait, which cannot end without it. */
  ObjectNode require(ObjectId id) {
    return get(id).orElseThrow(() -> new Hopeless(id + " was deleted in the meantime."));
  }

  /** No objects when the cluster lacks the kind. */
  List<ObjectNode> list(String apiVersion, String kind, String namespace) {
    return api.type(apiVersion, kind).isPresent()
        ? api.list(apiVersion, kind, namespace).items()
        : List.of();
  }

  Optional<ObjectNode> patch(ObjectId id, ObjectNode patch) {
    return api.patch(id.apiVersion(), id.kind(), id.namespace(), id.name(), patch);
  }

  void delete(ObjectId id) {
    if (serves(id)) {
      api.delete(id.apiVersion(), id.kind(), id.namespace(), id.name());
    }
  }

  List<ObjectNode> pods(String selector) {
    return api.list("v1", "Pod", Release.NAMESPACE, selector).items();
  }

  /** Applies the objects of the release that pass the test. */
  List<Applied> apply(Release release, Predicate<ObjectId> test) {
    return release.applied().stream()
        .filter(object -> test.test(ObjectId.of(object)))
        .map(api::applyOnServer)
        .toList();
  }

  /** Creates the missing certificates and keys, and returns a line for each action. */
  List<String> setUp(Release release) {
    List<String> done = new ArrayList<>();
    new Installation(api, Release.NAMESPACE, clock.instant(), done::add)
        .ensure(release.choices().evaluationServers());
    return done;
  }

  /**
   * Waits until nothing is pending. It checks again whenever an object of the watched kinds
   * changes, or each second if there are none. It survives an outage of the API.
   *
   * @param pending returns a line for each missing item
   */
  void await(List<ObjectId> watched, Supplier<List<String>> pending) {
    await(watched, pending, pending);
  }

  /**
   * The same, for a wait whose reasons take further requests.
   *
   * @param reasons says why each thing is missing, during a long wait and at the timeout
   */
  void await(
      List<ObjectId> watched, Supplier<List<String>> pending, Supplier<List<String>> reasons) {
    long deadline = System.nanoTime() + patience.toNanos();
    Look look = Look.at(pending);
    if (look.missing().isEmpty()) {
      return;
    }
    Semaphore changed = new Semaphore(0);
    List<Watch> watches = new ArrayList<>();
    try {
      watched.stream()
          .map(id -> new ObjectId(id.apiVersion(), id.kind(), id.namespace(), ""))
          .distinct()
          .forEach(id ->
              watches.add(
                  api.watch(
                      id.apiVersion(),
                      id.kind(),
                      id.namespace(),
                      "",
                      changed::release,
                      _ -> changed.release())));
      long tellEvery = Math.min(TELL_EVERY.toNanos(), patience.toNanos() / 2);
      long tellAt = System.nanoTime() + tellEvery;
      Set<String> told = new HashSet<>();
      while (true) {
        long pause = Math.min(deadline - System.nanoTime(), tellAt - System.nanoTime());
        boolean polls = watched.isEmpty() || !look.answered();
        changed.tryAcquire(
            polls ? Math.min(pause, TRY_AGAIN.toNanos()) : pause, TimeUnit.NANOSECONDS);
        changed.drainPermits();
        look = Look.at(pending);
        boolean late = deadline - System.nanoTime() <= 0;
        boolean tells = late || tellAt - System.nanoTime() <= 0;
        List<String> missing = tells ? Look.at(reasons).missing() : look.missing();
        if (missing.isEmpty()) {
          return;
        }
        if (tells) {
          tellAt = System.nanoTime() + tellEvery;
          for (String reason : missing) {
            // A new time or count is no news.
            if (told.add(reason.replaceAll("\\d+", ""))) {
              say("   waiting: " + reason);
            }
          }
        }
        if (late) {
          throw Text.failure(
              "Still waiting after %d s:\n  %s"
                  .formatted(patience.toSeconds(), String.join("\n  ", missing)),
              "Fix the cause, then run the command again.");
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Text.failure("Interrupted while waiting.", "Run the command again to resume.");
    } finally {
      watches.forEach(Watch::close);
    }
  }
}

package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.annotation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MovingObjects;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An installation of upstream's Cluster API, or a folder that stands for one. It has no fence and
 * no table of moves: a Cluster is paused instead, and carries a {@link Mark}.
 */
public abstract class Upstream implements ObjectSource {
  Upstream() {}

  /**
   * Says which move has paused a Cluster.
   *
   * @param plane the id of our side
   * @param leaves whether the Cluster leaves upstream; otherwise it arrives there
   * @param pausedBefore whether the user had paused it
   */
  record Mark(String move, String plane, boolean leaves, boolean pausedBefore) {
    static final String ANNOTATION = "capi.clusterapi.io/move";

    static Optional<Mark> of(JsonNode cluster) {
      String[] words = annotation(cluster, ANNOTATION).split(" ");
      return words.length == 4
          ? Optional.of(
              new Mark(words[0], words[1], words[2].equals("leaves"), words[3].equals("paused")))
          : Optional.empty();
    }

    /** The mark of a move for a Cluster, which an interrupted move may have paused. */
    static Mark on(JsonNode cluster, Move move, Plane plane) {
      return new Mark(
          move.id(),
          plane.id(),
          move.side() == Move.Side.TARGET,
          of(cluster).map(Mark::pausedBefore).orElse(cluster.at("/spec/paused").asBoolean()));
    }

    String text() {
      return String.join(
          " ", move, plane, leaves ? "leaves" : "arrives", pausedBefore ? "paused" : "running");
    }
  }

  public static Upstream at(ApiClient api, Duration timeout) {
    return new UpstreamApi(api, new Patience(timeout));
  }

  public static Upstream in(Path folder) {
    return new UpstreamFolder(folder.toAbsolutePath().normalize());
  }

  /** Whether this is the API that a client calls. */
  public final boolean isAt(ApiClient api) {
    return id().equals(api.server().toString());
  }

  /** Its address or path. */
  abstract String id();

  @Override
  public final Map<Owner, String> identityNamespaces() {
    return ProviderCatalog.all().stream()
        .collect(Collectors.toMap(ProviderDescriptor::owner, ProviderDescriptor::namespace));
  }

  /** The marks of all Clusters, by {@code namespace/name}. */
  abstract Map<String, Mark> marks();

  /** Pauses and marks clusters, and reads them when upstream has stopped its work. */
  abstract Selection pause(List<String> clusters, Move move, Plane plane);

  /** Fails if somebody has resumed or changed the clusters since {@link #pause}. */
  abstract void requireUnchanged(List<String> clusters, Selection paused);

  /** Takes the marks back, and the pauses that came with them. */
  abstract void resume(Collection<String> clusters);

  /** Does the same to our copies. */
  abstract void resumeCopies(MovingObjects copies);

  /** Removes the objects of marked clusters, and leaves their resources in the clouds. */
  abstract void remove(Collection<String> clusters);

  /** Fails unless upstream can take these objects. */
  abstract void requireRoom(MovingObjects objects);

  /** Stores objects. The Clusters are paused. */
  abstract void create(MovingObjects objects, MovePlan plan, Move move, Plane plane);

  /** Removes the leftovers of an aborted {@link #create} that carry no mark of the move. */
  abstract void clear();

  /** The user's next steps after a move from or to this upstream. */
  abstract List<String> advise(boolean left);
}

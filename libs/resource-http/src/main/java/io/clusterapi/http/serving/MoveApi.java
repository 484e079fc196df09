package io.clusterapi.http.serving;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.load.LargeRequests;
import io.clusterapi.http.load.RequestMemory;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Serves the steps of a move to the gateway: {@code POST PATH/step} with the arguments by name. */
public final class MoveApi {
  public static final String PATH = "/internal/v1/moves/";

  private final Vertx vertx;
  private final MoveParticipant moves;
  private final InternalToken token;
  private final long maxBody;
  private final LargeRequests large;

  MoveApi(Vertx vertx, MoveParticipant moves, InternalToken token, long maxBody) {
    this.vertx = vertx;
    this.moves = moves;
    this.token = token;
    this.maxBody = limit(maxBody);
    this.large = new LargeRequests(vertx);
  }

  /** Most bytes of a step. A stored object is larger than the request that made it. */
  public static long limit(long maxBody) {
    return Math.max(8L << 20, 4 * maxBody);
  }

  void handle(HttpServerRequest request) {
    if (!token.matches(request.getHeader("Authorization"))) {
      ResponseWriter.failure(
          request.response(),
          Representation.JSON,
          ApiFailure.unknownService("capi.internal.token-file"));
      return;
    }
    String step = request.path().substring(request.path().lastIndexOf('/') + 1);
    RequestMemory.of(vertx)
        .withBody(
            request,
            PATH,
            maxBody,
            body ->
                large.run(
                    PATH,
                    body.length,
                    _ ->
                        vertx.executeBlocking(
                            () ->
                                Mapper.json()
                                    .writeValueAsBytes(
                                        Map.of("result", take(step, arguments(body)))),
                            false)))
        .onSuccess(answer ->
            request
                .response()
                .putHeader("Content-Type", "application/json")
                .end(Buffer.buffer(answer)))
        .onFailure(failure ->
            ResponseWriter.failure(request.response(), Representation.JSON, Failures.of(failure)));
  }

  /** The arguments of all steps. Each step has some of them. */
  record Arguments(
      String id,
      String namespace,
      Move move,
      Move.Phase expected,
      List<MoveEntry> entries,
      List<MoveItem> items,
      List<String> namespaces,
      List<String> clusters,
      List<DeletedObject> deleted,
      ClusterName cluster,
      boolean asksCloud,
      CloudAccount account,
      List<HeldCluster> held,
      HostAdoption adoption) {}

  private Object take(String step, Arguments given) {
    return switch (step) {
      case "state" -> moves.state(required(given.id(), "id"));
      case "hold" -> moves.hold(required(given.move(), "move"));
      case "publish" -> moves.publish(required(given.id(), "id"));
      case "consume" -> moves.consume(required(given.id(), "id"));
      case "list" -> moves.list(required(given.namespace(), "namespace"));
      case "read" -> moves.read(required(given.entries(), "entries"));
      case "survey" ->
          moves.survey(required(given.id(), "id"), required(given.entries(), "entries"));
      case "advance" ->
          moves.advance(required(given.move(), "move"), required(given.expected(), "expected"));
      case "write" ->
          done(() -> moves.write(required(given.id(), "id"), required(given.items(), "items")));
      case "remove" ->
          done(
              () -> moves.remove(required(given.id(), "id"), required(given.entries(), "entries")));
      case "release" -> done(() -> moves.release(required(given.id(), "id")));
      default -> takeOfBackup(step, given, moves.backups());
    };
  }

  /** An answer that may be missing is a list of at most one. */
  private static Object takeOfBackup(String step, Arguments given, BackupParticipant backups) {
    Supplier<String> id = () -> required(given.id(), "id");
    return switch (step) {
      case "openmoment" -> backups.openMoment();
      case "keepmoment" -> done(() -> backups.keepMoment(id.get()));
      case "closemoment" -> done(() -> backups.closeMoment(id.get()));
      case "namespacesat" -> backups.namespacesAt(id.get());
      case "clustersat" -> backups.clustersAt(id.get(), required(given.namespace(), "namespace"));
      case "listat" ->
          backups.listAt(
              id.get(),
              required(given.namespace(), "namespace"),
              Objects.requireNonNullElse(given.clusters(), List.of()));
      case "readat" -> backups.readAt(id.get(), required(given.entries(), "entries"));
      case "deletedat" -> backups.deletedAt(id.get());
      case "uncollectedat" -> backups.uncollectedAt(id.get(), required(given.deleted(), "deleted"));
      case "collect" -> done(() -> backups.collect(id.get(), required(given.deleted(), "deleted")));
      case "hasrecords" ->
          backups.hasRecords(required(given.namespaces(), "namespaces")).stream().toList();
      case "compare" ->
          backups
              .compare(id.get(), required(given.cluster(), "cluster"), given.asksCloud())
              .stream()
              .toList();
      case "ownaccounts" -> backups.ownAccounts();
      case "search" ->
          backups.search(id.get(), required(given.account(), "account")).stream().toList();
      case "examine" ->
          backups.examine(id.get(), required(given.adoption(), "adoption")).stream().toList();
      case "adopt" -> done(() -> backups.adopt(id.get(), required(given.adoption(), "adoption")));
      case "keepheld" -> done(() -> backups.keepHeld(id.get(), required(given.held(), "held")));
      case "held" -> backups.held();
      case "resumeall" ->
          done(() ->
              backups.resumeAll(
                  required(given.clusters(), "clusters").stream()
                      .map(ClusterName::parse)
                      .toList()));
      case "settle" ->
          backups.settle(id.get(), required(given.cluster(), "cluster")).stream().toList();
      default -> throw ApiFailure.noSuchResource();
    };
  }

  private static boolean done(Runnable step) {
    step.run();
    return true;
  }

  private static Arguments arguments(byte[] body) {
    try (JsonParser parser = Bodies.parser(body, Limits.DEFAULT.maxNodes())) {
      return required(Mapper.json().readValue(parser, Arguments.class), "a body");
    } catch (StreamConstraintsException e) {
      throw ApiFailure.growsTooLarge(
          "the request for this step of clusterctl move exceeds a size limit: "
              + e.getOriginalMessage());
    } catch (IOException _) {
      // The parser's message may quote a secret.
      throw ApiFailure.badRequest(
          "the body is not a valid move request: use the clusterctl version that matches the"
              + " management plane");
    }
  }

  private static <T> T required(T argument, String name) {
    if (argument == null) {
      throw ApiFailure.badRequest(
          "the request for this step of clusterctl move is missing " + name);
    }
    return argument;
  }
}

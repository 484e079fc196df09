package io.clusterapi.gateway.intake;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.Outcome;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.messaging.AuditTrail;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Takes manifests from {@code capi.manifests.v1} and answers each object on {@code
 * capi.manifests.results.v1}, keyed like the submission. A record is acknowledged when its results
 * are published; after a crash it comes again, and {@link WriteOnce} skips the finished writes.
 */
@ApplicationScoped
public class ManifestIntake {
  private final EventCodec codec = new EventCodec();
  private final ManifestApplier applier;
  private final io.smallrye.reactive.messaging.MutinyEmitter<byte[]> results;

  /**
   * @param retryFor {@code capi.manifests.retry-for}: how long to retry while an owner is down
   * @param maxBytes {@code capi.http.max-body}: most bytes of one submission
   */
  public ManifestIntake(
      Vertx vertx,
      OwnerConnections connections,
      Namespaces namespaces,
      Writes writes,
      AuditTrail audit,
      @Channel("manifest-results") io.smallrye.reactive.messaging.MutinyEmitter<byte[]> results,
      @ConfigProperty(name = "capi.manifests.retry-for") Duration retryFor,
      @ConfigProperty(name = "capi.http.max-body") int maxBytes) {
    this.applier =
        new ManifestApplier(
            vertx,
            connections.forwarding(),
            writes,
            new WriteOnce((owner, ids) -> exchangeIds(connections, owner, ids)),
            namespaces,
            audit,
            maxBytes,
            retryFor);
    this.results = results;
  }

  /** An owner that is not installed has no ids, and its writes are refused at once. */
  private static Future<Answer> exchangeIds(
      OwnerConnections connections, Owner owner, ObjectNode request) {
    return connections.owners().present().contains(owner)
        ? connections
            .client()
            .send(
                owner,
                HttpMethod.POST,
                InternalCall.PATH + WriteIds.CALL,
                ApiCall.JSON,
                Mapper.toBytes(request),
                WriteIds.USER)
        : Future.succeededFuture(WriteOnce.empty(200));
  }

  @Incoming("manifests")
  Uni<Void> receive(ConsumerRecord<byte[], byte[]> record) {
    return Uni.createFrom().completionStage(() -> answerGuarded(record).toCompletionStage());
  }

  /** The connector makes a dead letter of a record whose future fails. */
  private Future<Void> answerGuarded(ConsumerRecord<byte[], byte[]> record) {
    CrashGuard.Reading reading;
    try {
      reading = CrashGuard.ofProcess().begin(record);
    } catch (CrashGuard.FatalRecord e) {
      ApiFailure failure = ApiFailure.of(413, "RequestEntityTooLarge", e.getMessage());
      return publish(record, Submission.refuseUnread(record, failure))
          .compose(_ -> Future.failedFuture(e));
    }
    return Future.succeededFuture(record).compose(this::answer).andThen(_ -> reading.close());
  }

  private Future<Void> answer(ConsumerRecord<byte[], byte[]> record) {
    try {
      return applier.run(Submission.read(record, codec), result -> publish(record, result));
    } catch (Submission.Unreadable e) {
      return publish(
          record, Submission.refuse(record, codec, ApiFailure.badRequest(e.getMessage())));
    }
  }

  private Future<Void> publish(ConsumerRecord<byte[], byte[]> record, ManifestResult result) {
    result.setPartition(record.partition());
    result.setOffset(record.offset());
    // After a crash, a success may follow the refusal of an outage. Readers must not drop it.
    String ending = result.getOutcome() == Outcome.REFUSED ? "/refused" : "";
    CloudEvents event =
        new CloudEvents(
            "%s/%d/%d%s"
                .formatted(Submission.place(record), record.timestamp(), result.getIndex(), ending),
            ManifestResult.class.getName(),
            "/capi/gateway",
            result.getKind() + "/" + result.getNamespace() + "/" + result.getName(),
            Instant.now(),
            Results.cut(CloudEvents.text(record.headers(), "traceparent")));
    Message<byte[]> message =
        Message.of(codec.encode(result))
            .addMetadata(
                OutgoingKafkaRecordMetadata.<byte[]>builder()
                    .withKey(Submission.resultKey(record))
                    .withHeaders(new RecordHeaders(event.headers()))
                    .build());
    return Future.fromCompletionStage(results.sendMessage(message).subscribeAsCompletionStage());
  }
}

package io.clusterapi.controlplane.operation.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.List;

/** The parsed request of an operation. */
public record Request(JsonNode json) {

  public static Request of(OperationTry attempt) {
    return of(attempt.intent().request());
  }

  public static Request of(String request) {
    try {
      return new Request(Mapper.json().readTree(request));
    } catch (JsonProcessingException _) {
      throw OperationFailure.terminal(
          "BadRequest", "internal error: the stored parameters of this operation cannot be parsed");
    }
  }

  public String namespace() {
    return text("namespace");
  }

  public String cluster() {
    return text("cluster");
  }

  public String text(String field) {
    return json.path(field).asText("");
  }

  public List<String> texts(String field) {
    List<String> texts = new ArrayList<>();
    json.path(field).forEach(text -> texts.add(text.asText()));
    return texts;
  }

  /** The cluster and the owner of the Secrets that the operation creates. */
  public ClusterSecrets.Scope scope() {
    JsonNode owner = json.path("owner");
    return new ClusterSecrets.Scope(
        namespace(),
        cluster(),
        new OwnerReferenceBuilder()
            .withApiVersion(owner.path("apiVersion").asText())
            .withKind(owner.path("kind").asText())
            .withName(owner.path("name").asText())
            .withUid(owner.path("uid").asText())
            .withController(true)
            .withBlockOwnerDeletion(true)
            .build());
  }

  /** The settings for new certificates. */
  public ClusterCertificates.Settings settings() {
    return ClusterCertificates.Settings.of(
        text("algorithm"),
        json.path("validityDays").asInt(0),
        json.path("externalEtcd").asBoolean());
  }
}

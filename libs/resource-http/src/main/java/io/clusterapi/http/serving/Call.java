package io.clusterapi.http.serving;

import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.deletion.RetainedTemplates;
import io.clusterapi.http.load.Load;
import io.clusterapi.http.load.ObjectLimits;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.FieldSelector;
import io.clusterapi.http.protocol.LabelSelector;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ReviewStage;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One request, understood as far as its path and headers tell.
 *
 * @param query decoded query parameters, the first of each name
 * @param user on whose behalf, as the gateway said
 * @param agent User-Agent header, empty if none
 * @param load counts the trees of this run of the request
 */
public record Call(
    Kind kind,
    ApiPath path,
    Map<String, String> query,
    Representation representation,
    String contentType,
    String user,
    String agent,
    Load load) {

  private static final Set<String> SERVICE_USERS =
      Set.of("system:capi:topology", "system:capi:service", "system:capi:host");

  public Call(
      Kind kind,
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      String contentType,
      String user,
      String agent) {
    this(kind, path, query, representation, contentType, user, agent, Load.UNCOUNTED);
  }

  Call with(Load counted) {
    return new Call(kind, path, query, representation, contentType, user, agent, counted);
  }

  ObjectLimits limits() {
    return new ObjectLimits(kind, isOfService(), load);
  }

  /** Reads the object of the path and counts it. A large request continues on a worker thread. */
  Uni<Optional<StoredResource>> findIn(ResourceStore store) {
    return store
        .find(kind, namespace(), name())
        .invoke(found -> found.ifPresent(stored -> load.count(stored.object())))
        .emitOn(load::execute);
  }

  /** Whether another service calls for its own work. */
  boolean isOfService() {
    return SERVICE_USERS.contains(user);
  }

  public String namespace() {
    return path.namespace().orElse("");
  }

  public String name() {
    return path.name();
  }

  /** A client's list or watch has retained templates only if its selector names their label. */
  public LabelSelector labels() {
    LabelSelector selector = LabelSelector.parse(query.get("labelSelector"));
    return hidesRetained() ? selector.excludingUnlessNamed(UsageMarks.RETAINED) : selector;
  }

  /** Whether a stored object exists for this caller. */
  boolean sees(StoredResource object) {
    return !hidesRetained() || !RetainedTemplates.isRetained(object);
  }

  private boolean hidesRetained() {
    return Usage.isTemplate(kind) && !isOfService() && !user.equals(DeletionGuard.NAMESPACES);
  }

  public FieldSelector fields() {
    return FieldSelector.parse(kind, query.get("fieldSelector"));
  }

  public boolean flag(String parameter) {
    return ListOptions.flag(query, parameter);
  }

  /** Whether to answer as if, without storing anything. */
  public boolean dryRun() {
    String value = query.get("dryRun");
    if (value == null || value.isEmpty()) {
      return false;
    }
    if (!value.equals("All")) {
      throw ApiFailure.badRequest("dryRun: expected All, found " + value);
    }
    return true;
  }

  /** Whether the gateway asks for the resulting object before defaults and validation. */
  boolean isPreview() {
    return dryRun() && ReviewStage.PREVIEW.equals(query.get(ReviewStage.PARAMETER));
  }

  /** Whether the body is the result of a preview, whose managed fields must stay as they are. */
  boolean isReviewed() {
    return ReviewStage.REVIEWED.equals(query.get(ReviewStage.PARAMETER));
  }

  /** The ids that this write stores with its object. */
  List<String> writeIds() {
    String ids = query.get(WriteIds.PARAMETER);
    return ids != null && user.equals(WriteIds.USER) ? List.of(ids.split(",")) : List.of();
  }

  /** Unknown fields are refused unless the client asks for less. */
  public FieldValidation validation() {
    String value = query.get("fieldValidation");
    return switch (value == null ? "" : value) {
      case "", "Strict" -> FieldValidation.STRICT;
      case "Warn" -> FieldValidation.WARN;
      case "Ignore" -> FieldValidation.IGNORE;
      default ->
          throw ApiFailure.badRequest(
              "fieldValidation: expected Strict, Warn or Ignore, found " + value);
    };
  }

  /** The explicit field manager, or the program's name from the User-Agent header. */
  public String manager() {
    return explicitManager().orElseGet(this::program);
  }

  public Optional<String> explicitManager() {
    String value = query.get("fieldManager");
    if (value != null && value.length() > 128) {
      throw ApiFailure.badRequest(
          "fieldManager: must have at most 128 characters, found " + value.length());
    }
    return Optional.ofNullable(value).filter(text -> !text.isBlank());
  }

  public long number(String parameter, long otherwise) {
    return number(query, parameter, otherwise);
  }

  /** A parameter that is a number from 0 on. */
  static long number(Map<String, String> query, String parameter, long otherwise) {
    String value = query.get(parameter);
    if (value == null || value.isBlank()) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(value);
      if (number < 0) {
        throw ApiFailure.badRequest(
            parameter + ": expected a non-negative integer, found " + value);
      }
      return number;
    } catch (NumberFormatException _) {
      throw ApiFailure.badRequest(parameter + ": expected a number, found " + value);
    }
  }

  private String program() {
    int end = agent.indexOf('/');
    String program = end < 0 ? agent : agent.substring(0, end);
    return program.isBlank() ? "unknown" : program;
  }
}

package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.deletion.RetainedTemplates;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.admission.gate.Admitted;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.planning.Note;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a new object. It takes the place of a retained template in one write, so the users never
 * lack one.
 */
final class Insertion {
  private final ResourceStore store;
  private final Call call;
  private final Admitted admitted;
  private final String name;

  record Result(StoredResource stored, List<String> warnings) {}

  Insertion(ResourceStore store, Call call, Admitted admitted) {
    this.store = store;
    this.call = call;
    this.admitted = admitted;
    this.name = Metadata.text(admitted.object(), "name");
  }

  /** The dry run. Gives the warnings. */
  Uni<List<String>> check() {
    return store
        .checkWritable(call.namespace())
        .chain(this::find)
        .map(found -> {
          if (found.isPresent() && !RetainedTemplates.isRetained(found.get())) {
            throw ApiFailure.alreadyExists(call.kind(), name);
          }
          return found.map(this::warn).orElse(admitted.warnings());
        });
  }

  Uni<Result> store(Note note) {
    return store
        .create(call.kind(), admitted.object(), List.of(note), call.writeIds())
        .map(stored -> new Result(stored, admitted.warnings()))
        .onFailure(failure ->
            failure instanceof ResourceStore.AlreadyExists && Usage.isTemplate(call.kind()))
        .recoverWithUni(exists ->
            find()
                .chain(found -> found.isEmpty() ? store(note) : replace(found.get(), note, exists)))
        .onFailure(ResourceStore.AlreadyExists.class)
        .transform(failure ->
            call.path().collection() ? ApiFailure.alreadyExists(call.kind(), name) : failure);
  }

  private Uni<Result> replace(StoredResource found, Note note, Throwable exists) {
    if (!RetainedTemplates.isRetained(found)) {
      return Uni.createFrom().failure(exists);
    }
    ObjectNode next = admitted.object().deepCopy();
    Metadata.keepServerSet(found.object(), next);
    return store
        .replace(found, next, List.of(note), call.writeIds())
        .map(stored -> new Result(stored, warn(found)))
        .onFailure(ResourceStore.Conflict.class)
        .recoverWithUni(() -> store(note));
  }

  private Uni<Optional<StoredResource>> find() {
    return store.find(call.kind(), call.namespace(), name);
  }

  private List<String> warn(StoredResource retained) {
    return Stream.concat(
            admitted.warnings().stream(),
            RetainedTemplates.warnOfChange(retained, admitted.object()).stream())
        .toList();
  }
}

package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.model.Mapper;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Writes the batches of one list as one document of JSON or YAML. */
final class ListEncoder {
  private static final String END_OF_YAML = "\n...\n";

  private final Call call;
  private final Representing representing;
  private final boolean yaml;
  private final String field;
  private final boolean paged;
  private boolean begun;
  private boolean hasMetadata;
  private boolean hasEntry;

  ListEncoder(Call call, Representing representing) {
    this.call = call;
    this.representing = representing;
    this.yaml = call.representation().yaml();
    this.field = call.representation().shape() == Representation.Shape.TABLE ? "rows" : "items";
    this.paged = call.number("limit", 0) > 0;
  }

  void append(ListSelection.Batch batch, Buffer out) {
    if (!begun) {
      begin(batch, out);
    }
    for (String object : batch.objects()) {
      out.appendString(hasEntry ? (yaml ? "" : ",") : (yaml ? "\n" : ""))
          .appendString(entry(object));
      hasEntry = true;
    }
    if (batch.last()) {
      end(batch, out);
    }
  }

  private void begin(ListSelection.Batch batch, Buffer out) {
    checkVersion(batch.revision());
    begun = true;
    ObjectNode head = representing.list(call, List.of(), metadata(batch)).without(field);
    // Only the last batch of a page knows the token of the next page.
    hasMetadata = batch.last() || !paged;
    if (!hasMetadata) {
      head.remove("metadata");
    }
    String json = head.toString();
    out.appendString(
        yaml
            ? Mapper.toYaml(head) + field + ":"
            : json.substring(0, json.length() - 1) + ",\"" + field + "\":[");
  }

  private void end(ListSelection.Batch batch, Buffer out) {
    if (yaml) {
      out.appendString(hasEntry ? "" : " []\n")
          .appendString(hasMetadata ? "" : "metadata: " + metadata(batch) + "\n");
    } else {
      out.appendString(hasMetadata ? "]}" : "],\"metadata\":" + metadata(batch) + "}");
    }
  }

  private String entry(String object) {
    if (Representing.isAsStored(call, object)) {
      return object;
    }
    JsonNode entry = representing.entry(call, Representing.parse(call, object));
    if (!yaml) {
      return entry.toString();
    }
    // The writer marks the end of its document after a text that ends with empty lines.
    String text = Mapper.toYaml(JsonNodeFactory.instance.arrayNode().add(entry));
    return text.endsWith(END_OF_YAML)
        ? text.substring(0, text.length() - END_OF_YAML.length() + 1)
        : text;
  }

  private void checkVersion(long revision) {
    long wanted = call.number("resourceVersion", 0);
    if (wanted > revision) {
      throw ApiFailure.aheadOfAll(wanted, revision);
    }
    if (call.query().getOrDefault("resourceVersionMatch", "").equals("Exact")
        && wanted != revision) {
      throw ApiFailure.expired(
          "only the current state of objects is kept, so an older resourceVersion cannot be"
              + " listed: list with resourceVersionMatch=NotOlderThan");
    }
  }

  private static ObjectNode metadata(ListSelection.Batch batch) {
    ObjectNode metadata = JsonNodeFactory.instance.objectNode();
    metadata.put("resourceVersion", Long.toString(batch.revision()));
    batch
        .next()
        .ifPresent(position ->
            metadata.put("continue", new ContinueToken(batch.revision(), position).encode()));
    return metadata;
  }
}

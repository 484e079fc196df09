package io.clusterapi.http.serving;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.FieldSelector;
import io.clusterapi.http.protocol.LabelSelector;
import io.clusterapi.loop.persistence.Listing;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Picks one page from the parts of listings. It parses only the fields that selectors name. */
final class ListSelection {
  /** With a selector, a page may need many rows. Each listing then covers at least this many. */
  private static final int FILTERED_ROWS = 500;

  private static final TokenFilter LABELS = new JsonPointerBasedFilter("/metadata/labels");
  private static final TokenFilter TYPE = new JsonPointerBasedFilter("/type");

  private final Call call;
  private final LabelSelector labels;
  private final FieldSelector fields;
  private final int limit;
  private final int rows;
  private Optional<ResourceQuery.Position> position;
  private long revision;
  private int read;
  private int selected;

  /**
   * The selected objects of one part, as JSON.
   *
   * @param next the start of the next page; only the last batch has it
   */
  record Batch(
      List<String> objects, long revision, boolean last, Optional<ResourceQuery.Position> next) {}

  private ListSelection(Call call, int limit, Optional<ContinueToken> from) {
    this.call = call;
    this.labels = call.labels();
    this.fields = call.fields();
    this.limit = limit;
    // One more row tells whether another page follows.
    this.rows = limit == 0 ? 0 : 1 + (isEverything() ? limit : Math.max(limit, FILTERED_ROWS));
    this.position = from.map(ContinueToken::after);
    this.revision = from.map(ContinueToken::revision).orElse(-1L);
  }

  static ListSelection ofPage(Call call) {
    return new ListSelection(
        call,
        (int) Math.min(call.number("limit", 0), Integer.MAX_VALUE - 1),
        Optional.ofNullable(call.query().get("continue"))
            .filter(token -> !token.isEmpty())
            .map(ContinueToken::decode));
  }

  /** A watch has no pages. */
  static ListSelection ofWatch(Call call) {
    return new ListSelection(call, 0, Optional.empty());
  }

  /** The query of the next listing. */
  ResourceQuery nextQuery() {
    read = 0;
    return query(rows);
  }

  /** The query of all rows that the page could need. */
  ResourceQuery wholeQuery() {
    return query(isEverything() ? limit : 0);
  }

  private ResourceQuery query(int most) {
    return new ResourceQuery(
        call.kind(),
        call.path().namespace(),
        most,
        position,
        new ResourceQuery.Hints(
            labels.onlyValue(Groups.CLUSTER_NAME_LABEL),
            fields.name().filter(name -> name.indexOf(0) < 0),
            labels.requiredWords()));
  }

  /** Picks the page from the result of {@link #wholeQuery}. */
  List<StoredResource> pick(List<StoredResource> all) {
    return all.stream()
        .filter(one -> matches(one.object()))
        .limit(limit == 0 ? Long.MAX_VALUE : limit)
        .toList();
  }

  Batch pick(Listing.Part part) {
    if (revision < 0) {
      revision = part.revision();
    }
    List<String> objects = new ArrayList<>();
    for (Listing.Item item : part.items()) {
      if (limit > 0 && selected == limit) {
        return new Batch(objects, revision, true, position);
      }
      read++;
      position = Optional.of(item.position());
      if (isEverything() || matches(selectable(item))) {
        selected++;
        objects.add(item.whole().get());
      }
    }
    return new Batch(
        objects, revision, part.last() && (rows == 0 || read < rows), Optional.empty());
  }

  private boolean isEverything() {
    return labels.isEverything() && fields.isEverything();
  }

  private boolean matches(ObjectNode object) {
    return labels.matches(object) && fields.matches(object);
  }

  private ObjectNode selectable(Listing.Item item) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata =
        object
            .putObject("metadata")
            .put("namespace", item.position().namespace())
            .put("name", item.position().name());
    if (!labels.isEverything()) {
      metadata.set("labels", readField(item.stored(), LABELS));
    }
    if (!fields.isEverything() && call.kind().kind().equals("Secret")) {
      object.set("type", readField(item.stored(), TYPE));
    }
    return object;
  }

  /** Builds only the tree of one field, and stops at its end. Null if the field is missing. */
  static JsonNode readField(String object, TokenFilter field) {
    try (JsonParser tokens =
        new FilteringParserDelegate(
            Mapper.json().createParser(object),
            field,
            TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
            false)) {
      return Mapper.json().readTree(tokens);
    } catch (IOException e) {
      throw new IllegalStateException("the store holds an object that is not JSON", e);
    }
  }
}

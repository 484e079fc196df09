package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * Reads objects that stay in memory. Most of their texts, such as reasons, messages and labels, are
 * equal in many clusters, and so are their managed fields. All objects share one copy of each.
 */
public final class CompactObjects {
  /** A longer text, such as a certificate, is seldom equal to another. */
  private static final int LONGEST_SHARED = 512;

  private CompactObjects() {}

  /** Equal to {@link Mapper#fromTree}. The result must not be modified. */
  public static <T extends HasMetadata> T read(ObjectNode tree, Class<T> type) {
    T object;
    try (JsonParser tokens = new SharedTexts(Mapper.json().treeAsTokens(tree))) {
      object = Mapper.json().readValue(tokens, type);
    } catch (IOException _) {
      // It fails too, with a message that omits the value.
      return Mapper.fromTree(tree, type);
    }
    JsonNode managed = tree.path("metadata").path("managedFields");
    for (int i = 0; i < managed.size(); i++) {
      if (managed.path(i).path("fieldsV1") instanceof ObjectNode fields) {
        List<ManagedFieldsEntry> entries = object.getMetadata().getManagedFields();
        entries.get(i).setFieldsV1(new FieldsAsText(fields.toString().intern()));
      }
    }
    return object;
  }

  private static final class SharedTexts extends JsonParserDelegate {
    SharedTexts(JsonParser tokens) {
      super(tokens);
    }

    @Override
    public String getText() throws IOException {
      String text = super.getText();
      return text == null || text.length() > LONGEST_SHARED ? text : text.intern();
    }
  }

  /** As maps they take more memory than the rest of a small object, and no planner reads them. */
  private static final class FieldsAsText extends FieldsV1 {
    private static final long serialVersionUID = 1L;
    private static final TypeReference<Map<String, Object>> FIELDS = new TypeReference<>() {};

    private final String text;

    FieldsAsText(String text) {
      this.text = text;
    }

    @JsonAnyGetter
    @Override
    public Map<String, Object> getAdditionalProperties() {
      try {
        return Mapper.json().readValue(text, FIELDS);
      } catch (IOException e) {
        throw new UncheckedIOException("an object's stored JSON cannot be read", e);
      }
    }
  }
}

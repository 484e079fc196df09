package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure.Cause;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.TreeSize;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import io.fabric8.zjsonpatch.JsonPointer;
import io.fabric8.zjsonpatch.JsonPointerEvaluationException;
import java.util.Locale;
import java.util.Map;

/** JSON patch (RFC 6902) and JSON merge patch (RFC 7386). */
public final class Patches {
  private static final int MOST_OPERATIONS = 10_000;

  /** The field of what is wrong with a patch as a whole. */
  private static final String WHOLE = "patch";

  private static final String HELD = "document";

  private Patches() {}

  /**
   * Applies a JSON patch to a copy.
   *
   * @throws ApiFailure 400 when it is malformed, 413 when it grows too much, 422 when an operation
   *     does not fit the object; its cause has the path at which it does not
   */
  public static JsonNode json(JsonNode document, JsonNode patch) {
    if (!patch.isArray()) {
      throw ApiFailure.badRequest("a JSON patch must be an array of operations");
    }
    if (patch.size() > MOST_OPERATIONS) {
      throw ApiFailure.of(
          413,
          "RequestEntityTooLarge",
          "a JSON patch may have at most %d operations, found %d"
              .formatted(MOST_OPERATIONS, patch.size()));
    }
    for (JsonNode operation : patch) {
      if (!operation.path("op").isTextual() || !operation.path("path").isTextual()) {
        throw ApiFailure.badRequest("each operation of a JSON patch must have op and path");
      }
    }
    try {
      return applyInTurn(document, patch);
    } catch (ApiFailure e) {
      throw e;
    } catch (JsonPatchException e) {
      throw misfit(e);
    } catch (RuntimeException _) {
      // A pointer without its slash, ~2 in it, an index of twelve digits or below 0, a move from
      // nowhere: for each the library has another exception, from IllegalArgument to IllegalState.
      throw ApiFailure.badRequest(
          "the JSON patch is malformed: each path and from must be empty or begin with a slash,"
              + " use ~0 for ~ and ~1 for a slash, and count array elements from 0",
          new Cause("FieldValueInvalid", "not a JSON patch (RFC 6902)", WHOLE));
    }
  }

  /** Holds the document while it changes. The library copies its argument for each call. */
  @SuppressWarnings("unchecked")
  private static final class Holder extends ObjectNode {
    private static final long serialVersionUID = 1L;

    Holder() {
      super(JsonNodeFactory.instance);
    }

    @Override
    public ObjectNode deepCopy() {
      return this;
    }
  }

  /** Measures the value of each operation before it is added. */
  private static JsonNode applyInTurn(JsonNode document, JsonNode patch) {
    ObjectNode holder = new Holder().set(HELD, document.deepCopy());
    TreeSize repeated = TreeSize.NONE;
    for (JsonNode sent : patch) {
      ObjectNode operation = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) sent);
      JsonPointer path = pointIntoHolder(operation, "path");
      String name = operation.path("op").asText().toLowerCase(Locale.ROOT);
      boolean repeats = name.equals("copy") || name.equals("move");
      TreeSize size = TreeSize.of(repeats ? findSource(holder, operation) : sent.path("value"));
      repeated = repeats ? repeated.plus(size) : repeated;
      checkGrowth(repeated, path.decompose().size() - 1 + size.depth());
      JsonPatch.apply(JsonNodeFactory.instance.arrayNode().add(operation), holder);
      if (!holder.has(HELD)) {
        throw misfit("");
      }
    }
    return holder.get(HELD);
  }

  private static JsonPointer pointIntoHolder(ObjectNode operation, String field) {
    String sent = operation.get(field).textValue();
    // The prefix would hide a missing slash.
    JsonPointer.parse(sent);
    operation.put(field, "/" + HELD + sent);
    return JsonPointer.parse("/" + HELD + sent);
  }

  /** A source that does not exist is missing here, and the library reports it. */
  private static JsonNode findSource(ObjectNode holder, ObjectNode operation) {
    try {
      return operation.path("from").isTextual()
          ? pointIntoHolder(operation, "from").evaluate(holder)
          : MissingNode.getInstance();
    } catch (JsonPointerEvaluationException _) {
      return MissingNode.getInstance();
    }
  }

  private static void checkGrowth(TreeSize repeated, int depth) {
    Limits limits = Limits.OBJECT;
    if (repeated.values() > limits.maxNodes() || repeated.characters() > limits.maxCharacters()) {
      throw ApiFailure.growsTooLarge(
          ("the JSON patch copies or moves more than %d values or %d characters: reduce its copy"
                  + " and move operations")
              .formatted(limits.maxNodes(), limits.maxCharacters()));
    }
    if (depth > Bodies.MAX_DEPTH) {
      throw ApiFailure.growsTooLarge(
          "the JSON patch nests a value deeper than %d levels: correct its paths"
              .formatted(Bodies.MAX_DEPTH));
    }
  }

  // The library's message quotes values of the object; the path is the client's own.
  private static ApiFailure misfit(JsonPatchException failure) {
    String path = failure.getPath() == null ? "" : failure.getPath().toString();
    return misfit(path.replaceFirst("^/" + HELD, ""));
  }

  private static ApiFailure misfit(String path) {
    String message = "the JSON patch cannot be applied: a test failed or a path does not exist";
    return ApiFailure.invalid(
        message, new Cause("FieldValueInvalid", message, path.isEmpty() ? WHOLE : path));
  }

  /** Applies a merge patch: null removes, objects are merged, all else is replaced. */
  public static JsonNode merge(JsonNode document, JsonNode patch) {
    return mergeInto(document == null ? null : document.deepCopy(), patch);
  }

  private static JsonNode mergeInto(JsonNode document, JsonNode patch) {
    if (!patch.isObject()) {
      return patch;
    }
    ObjectNode result =
        document instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode();
    for (Map.Entry<String, JsonNode> field : ((ObjectNode) patch).properties()) {
      if (field.getValue().isNull()) {
        result.remove(field.getKey());
      } else {
        result.set(field.getKey(), mergeInto(result.get(field.getKey()), field.getValue()));
      }
    }
    return result;
  }
}

package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The steps from which conversions are built. Paths are dotted and relative to the object that the
 * step converts.
 */
public final class Steps {
  private Steps() {}

  private static Step step(Consumer<Scope> up, Consumer<Scope> down) {
    return new Step() {
      @Override
      public void up(Scope scope) {
        up.accept(scope);
      }

      @Override
      public void down(Scope scope) {
        down.accept(scope);
      }
    };
  }

  /** Moves a value. */
  public static Step move(String from, String to) {
    return moveMapped(from, to, (_, value) -> value, UnaryOperator.identity());
  }

  /**
   * Moves a value and changes its form.
   *
   * @param up gets the scope to refuse a value
   */
  public static Step moveMapped(
      String from,
      String to,
      BiFunction<Scope, JsonNode, JsonNode> up,
      UnaryOperator<JsonNode> down) {
    return step(
        scope -> {
          scope.refuseIfPresent(to, ", and in this version the field is " + scope.path() + from);
          JsonNode value = scope.get(from);
          if (value != null) {
            JsonNode mapped = up.apply(scope, value);
            Trees.take(scope.node(), from);
            scope.set(to, mapped);
          }
        },
        scope -> {
          JsonNode value = Trees.take(scope.node(), to);
          if (value != null) {
            scope.set(from, down.apply(value));
          }
        });
  }

  /** Changes the form of a value. */
  public static Step map(
      String path, BiFunction<Scope, JsonNode, JsonNode> up, UnaryOperator<JsonNode> down) {
    return step(
        scope -> {
          JsonNode value = scope.get(path);
          if (value != null) {
            scope.set(path, up.apply(scope, value));
          }
        },
        scope -> {
          JsonNode value = scope.get(path);
          if (value != null) {
            scope.set(path, down.apply(value));
          }
        });
  }

  /** Drops strings that the stored version lacks. */
  public static Step discarded(String... paths) {
    return discarded(JsonNode::isTextual, "a string", paths);
  }

  /**
   * Drops fields that the stored version lacks. The older version still shows them, so they must
   * have their type.
   */
  public static Step discarded(Predicate<JsonNode> fits, String type, String... paths) {
    return step(
        scope -> {
          for (String path : paths) {
            JsonNode value = Trees.take(scope.node(), path);
            if (value != null && !fits.test(value)) {
              throw scope.refuse(path, "must be " + type, value, "");
            }
          }
        },
        _ -> {});
  }

  /** Drops fields that the older version lacks. */
  public static Step onlyInStorage(String... paths) {
    return step(
        scope -> {
          for (String path : paths) {
            scope.refuseIfPresent(path, ": use apiVersion " + scope.pair().stored());
          }
        },
        scope -> {
          for (String path : paths) {
            Trees.take(scope.node(), path);
          }
        });
  }

  /**
   * Drops {@code {}} and {@code []}, which have no meaning in the older version and are refused in
   * the stored one. Exported v1beta1 objects and charts with empty values contain many of them.
   * Inner paths come first.
   */
  public static Step dropIfEmpty(String... paths) {
    return step(
        scope -> {
          for (String path : paths) {
            if (saysNothing(scope.get(path))) {
              Trees.take(scope.node(), path);
            }
          }
        },
        _ -> {});
  }

  private static boolean saysNothing(JsonNode value) {
    if (value instanceof ObjectNode object) {
      return object.properties().stream().allMatch(field -> field.getValue().isNull());
    }
    return value != null && value.isArray() && value.isEmpty();
  }

  /**
   * Drops {@code ""} and {@code 0} before a step that must not see them. After the last step,
   * {@link VersionPair} drops all those that the stored version refuses.
   */
  public static Step dropIfUnset(String... paths) {
    return step(
        scope -> {
          for (String path : paths) {
            JsonNode value = scope.get(path);
            if (value != null
                && ((value.isTextual() && value.textValue().isEmpty())
                    || (value.isIntegralNumber() && value.asLong() == 0))) {
              Trees.take(scope.node(), path);
            }
          }
        },
        _ -> {});
  }

  /** Shows another value in place of one that the older version lacks. */
  public static Step shownAs(String path, String stored, String shown) {
    return step(
        _ -> {},
        scope -> {
          JsonNode value = scope.get(path);
          if (value != null && value.asText().equals(stored)) {
            scope.node().put(path, shown);
          }
        });
  }

  /** Applies the steps to the object at the path. */
  public static Step within(String path, Step... steps) {
    Step inner = Step.all(steps);
    return step(scope -> inside(scope, path, inner::up), scope -> inside(scope, path, inner::down));
  }

  private static void inside(Scope scope, String path, Consumer<Scope> work) {
    if (scope.get(path) instanceof ObjectNode child) {
      work.accept(scope.at(path, child));
    }
  }

  /** Applies the steps to each object of the list at the path. */
  public static Step each(String path, Step... steps) {
    Step inner = Step.all(steps);
    return step(
        scope -> insideEach(scope, path, inner::up), scope -> insideEach(scope, path, inner::down));
  }

  private static void insideEach(Scope scope, String path, Consumer<Scope> work) {
    JsonNode list = scope.get(path);
    for (int i = 0; list != null && list.isArray() && i < list.size(); i++) {
      if (list.get(i) instanceof ObjectNode element) {
        work.accept(scope.at(path + "[" + i + "]", element));
      }
    }
  }

  /** A conversion that the other steps cannot express. */
  public static Step special(Consumer<Scope> up, Consumer<Scope> down) {
    return step(up, down);
  }

  public static String described(JsonNode value) {
    return switch (value.getNodeType()) {
      case STRING -> "\"" + value.asText() + "\"";
      case ARRAY -> "a list";
      case OBJECT -> "an object";
      default -> value.asText();
    };
  }
}

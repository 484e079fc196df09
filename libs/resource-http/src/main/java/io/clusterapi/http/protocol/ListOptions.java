package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.http.protocol.ApiFailure.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Query parameters of lists and watches, read as Kubernetes reads them. */
public final class ListOptions {
  private static final String INITIAL_EVENTS = "sendInitialEvents";
  private static final String MATCH = "resourceVersionMatch";
  private static final String NOT_OLDER = "NotOlderThan";
  private static final String EXACT = "Exact";

  private ListOptions() {}

  /** Whether a parameter says yes: all but 0 and false do, also Python's True and no value. */
  public static boolean flag(Map<String, String> query, String parameter) {
    String value = query.get(parameter);
    return value != null && !value.equals("0") && !value.equalsIgnoreCase("false");
  }

  public static boolean watch(Map<String, String> query) {
    return flag(query, "watch");
  }

  /**
   * Refuses parameters that do not fit together. Clients rely on it: client-go's informers list
   * when a watch with initial events is refused, and wait for their end when it is not.
   *
   * @throws ApiFailure 422 naming all of them
   */
  public static void check(Map<String, String> query) {
    refuse(watch(query) ? ofWatch(query) : ofList(query));
  }

  /**
   * The same for resources whose watches do not tell where the initial events end.
   *
   * @throws ApiFailure 422, on which clients list and watch
   */
  public static void checkWithoutInitialEvents(Map<String, String> query) {
    List<Cause> causes = watch(query) ? ofWatch(query) : ofList(query);
    if (watch(query) && query.containsKey(INITIAL_EVENTS)) {
      causes.add(
          forbidden(
              INITIAL_EVENTS,
              "is forbidden for watch of this resource; list the resource instead"));
    }
    refuse(causes);
  }

  private static List<Cause> ofList(Map<String, String> query) {
    List<Cause> causes = new ArrayList<>();
    String match = query.getOrDefault(MATCH, "");
    String version = query.getOrDefault("resourceVersion", "");
    if (!match.isEmpty()) {
      if (version.isEmpty()) {
        causes.add(forbidden(MATCH, "is forbidden unless resourceVersion is provided"));
      }
      withoutContinue(query, causes);
      if (!match.equals(EXACT) && !match.equals(NOT_OLDER)) {
        causes.add(unsupported(match, "\"Exact\", \"NotOlderThan\", \"\""));
      }
      if (match.equals(EXACT) && version.equals("0")) {
        causes.add(forbidden(MATCH, "\"exact\" is forbidden for resourceVersion \"0\""));
      }
    }
    if (query.containsKey(INITIAL_EVENTS)) {
      causes.add(forbidden(INITIAL_EVENTS, "is forbidden for list"));
    }
    return causes;
  }

  private static List<Cause> ofWatch(Map<String, String> query) {
    List<Cause> causes = new ArrayList<>();
    String match = query.getOrDefault(MATCH, "");
    boolean initial = query.containsKey(INITIAL_EVENTS);
    if (initial && !match.equals(NOT_OLDER)) {
      causes.add(
          new Cause(
              "FieldValueForbidden",
              "Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
              MATCH));
    }
    if (!match.isEmpty()) {
      if (!initial) {
        causes.add(forbidden(MATCH, "is forbidden for watch unless sendInitialEvents is provided"));
      }
      if (!match.equals(NOT_OLDER)) {
        causes.add(unsupported(match, "\"NotOlderThan\""));
      }
      withoutContinue(query, causes);
    }
    return causes;
  }

  private static void withoutContinue(Map<String, String> query, List<Cause> causes) {
    if (!query.getOrDefault("continue", "").isEmpty()) {
      causes.add(forbidden(MATCH, "is forbidden when continue is provided"));
    }
  }

  private static Cause forbidden(String field, String why) {
    return new Cause("FieldValueForbidden", "Forbidden: %s %s".formatted(field, why), field);
  }

  private static Cause unsupported(String match, String supported) {
    return new Cause(
        "FieldValueNotSupported",
        "Unsupported value: %s: supported values: %s"
            .formatted(JsonNodeFactory.instance.textNode(match), supported),
        MATCH);
  }

  private static void refuse(List<Cause> causes) {
    if (!causes.isEmpty()) {
      throw ApiFailure.invalidOptions("ListOptions", causes);
    }
  }
}

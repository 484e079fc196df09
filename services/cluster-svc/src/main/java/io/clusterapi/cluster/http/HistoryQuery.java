package io.clusterapi.cluster.http;

import io.clusterapi.cluster.history.Level;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.HistoryProtocol;
import io.clusterapi.http.serving.ExtraResource;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the parameters of a request for the history. A wrong value causes a 400. */
record HistoryQuery(ExtraResource.Request request) {
  private static final int MAX_LIMIT = 500;
  private static final Pattern NAME_SELECTOR = Pattern.compile("metadata\\.name==?([\\w.-]+)");

  String text(String parameter) {
    return request.query().getOrDefault(parameter, "");
  }

  /** Empty for all namespaces. */
  String namespace() {
    return request.path().namespace().orElse("");
  }

  /** The name in the path or in the selector, for which the gateway checked the right. */
  String name() {
    String selector = text("fieldSelector");
    if (!request.path().collection() || selector.isEmpty()) {
      return request.path().name();
    }
    Matcher name = NAME_SELECTOR.matcher(selector);
    if (!name.matches()) {
      throw refuse("fieldSelector", "metadata.name=NAME");
    }
    return name.group(1);
  }

  /** The kinds that the user may read. */
  Set<String> kinds() {
    String header = request.http().getHeader(HistoryProtocol.KINDS_HEADER);
    return header == null ? Set.of() : Arrays.stream(header.split(",")).collect(Collectors.toSet());
  }

  Level level() {
    return text("level").isEmpty()
        ? Level.STATUS
        : Arrays.stream(Level.values())
            .filter(level -> level.word().equals(text("level")))
            .findFirst()
            .orElseThrow(() -> refuse("level", "request, act or status"));
  }

  int limit(int standard) {
    return (int) Math.min(MAX_LIMIT, number("limit").filter(n -> n > 0).orElse((long) standard));
  }

  Optional<Long> number(String parameter) {
    String text = text(parameter);
    if (!text.matches("\\d{0,15}")) {
      throw refuse(parameter, "a non-negative number");
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(Long.parseLong(text));
  }

  /** Makes the value of {@code continue} that leads to the page after this place. */
  static String toToken(Object... place) {
    String text = Arrays.stream(place).map(Object::toString).collect(Collectors.joining("/"));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The parts of the {@code continue} token, which must have this form; empty for the first page.
   */
  Optional<List<String>> place(Pattern form) {
    if (text("continue").isEmpty()) {
      return Optional.empty();
    }
    try {
      String place =
          new String(Base64.getUrlDecoder().decode(text("continue")), StandardCharsets.UTF_8);
      if (form.matcher(place).matches()) {
        return Optional.of(List.of(place.split("/", -1)));
      }
    } catch (IllegalArgumentException _) {
      // It is refused below.
    }
    throw refuse("continue", "the value of metadata.continue from the previous page");
  }

  private ApiFailure refuse(String parameter, String wanted) {
    return ApiFailure.badRequest(
        "%s: expected %s, found \"%s\"".formatted(parameter, wanted, text(parameter)));
  }
}

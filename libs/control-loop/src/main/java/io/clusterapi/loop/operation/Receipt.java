package io.clusterapi.loop.operation;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The part of a cloud's answer by which its support finds the call. It differs for each call, so no
 * condition may show it.
 *
 * @param status of HTTP; 0 without an answer, and for work that failed after its call
 * @param requestIds by the cloud's name for each, such as {@code x-ms-request-id}
 */
public record Receipt(int status, Map<String, String> requestIds) {
  public static final Receipt NONE = new Receipt(0, Map.of());

  /** A tenant may name the server, and must not read its other answers through us. */
  private static final Pattern ID = Pattern.compile("[\\w+/=:-]{1,160}");

  /** Keeps the values of these headers. */
  public static Receipt of(int status, UnaryOperator<String> headers, String... names) {
    Receipt receipt = new Receipt(status, Map.of());
    for (String name : names) {
      receipt = receipt.with(name, headers.apply(name));
    }
    return receipt;
  }

  /** Adds an ID, unless it is null or does not look like one. */
  public Receipt with(String name, String id) {
    if (id == null || !ID.matcher(id).matches()) {
      return this;
    }
    Map<String, String> ids = new TreeMap<>(requestIds);
    ids.put(name, id);
    return new Receipt(status, Collections.unmodifiableMap(ids));
  }
}

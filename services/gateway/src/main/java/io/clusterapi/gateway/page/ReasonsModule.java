package io.clusterapi.gateway.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.waiting.ReasonCatalog;

/** The catalogue of reasons as a module of the page. No file holds it, so it is never behind. */
final class ReasonsModule {
  static final String NAME = "model/reasons.js";

  private ReasonsModule() {}

  static byte[] render() {
    ArrayNode pairs = Mapper.json().createArrayNode();
    ReasonCatalog.entries()
        .forEach(entry -> pairs.addArray().add(entry.reason()).add(entry.fault()));
    return """
    export const IS_FAULT = new Map(%s);
    export const FAULT_SUFFIX = "%s";
    """
        .formatted(pairs, ReasonCatalog.FAULT_SUFFIX)
        .getBytes(UTF_8);
  }
}

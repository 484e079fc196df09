package io.clusterapi.model.manifest;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Fails with {@link StreamConstraintsException} at the first value that exceeds the limits. */
public final class CountingParser extends JsonParserDelegate {
  private final Limits limits;
  private int values;

  public CountingParser(JsonParser parser, Limits limits) {
    super(parser);
    this.limits = limits;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = super.nextToken();
    if (token == null || !(token.isScalarValue() || token.isStructStart())) {
      return token;
    }
    if (++values > limits.maxNodes()) {
      throw new StreamConstraintsException(limits.describeValues(keys()), currentTokenLocation());
    }
    if (getParsingContext().getNestingDepth() > limits.maxDepth()) {
      throw new StreamConstraintsException(limits.describeDepth(), currentTokenLocation());
    }
    return token;
  }

  private Deque<String> keys() {
    Deque<String> keys = new ArrayDeque<>();
    for (JsonStreamContext at = getParsingContext(); at != null; at = at.getParent()) {
      if (at.getCurrentName() != null) {
        keys.addFirst(at.getCurrentName());
      }
    }
    return keys;
  }
}

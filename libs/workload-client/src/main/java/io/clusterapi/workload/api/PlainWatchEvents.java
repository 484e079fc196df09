package io.clusterapi.workload.api;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Rewrites the characters of watch events that are outside ASCII as JSON escapes. fabric8 decodes
 * each chunk of an HTTP watch by itself, and adds a NUL character for every extra byte. One umlaut
 * in a Node's annotation would break the next event. fabric8 also takes each line for an event,
 * while upstream's in-memory server indents its events and ends none with a line break.
 */
final class PlainWatchEvents implements Interceptor {
  @Override
  public AsyncBody.Consumer<List<ByteBuffer>> consumer(
      AsyncBody.Consumer<List<ByteBuffer>> next, HttpRequest request) {
    if (!WatchOutages.isWatch(request)) {
      return next;
    }
    Escaper escaper = new Escaper();
    return new AsyncBody.Consumer<>() {
      @Override
      public void consume(List<ByteBuffer> chunks, AsyncBody body) throws Exception {
        next.consume(chunks.stream().map(escaper::escape).toList(), body);
      }

      @Override
      public <U> U unwrap(Class<U> target) {
        return next.unwrap(target);
      }
    };
  }

  /** Escapes the chunks of one response, in order. */
  static final class Escaper {
    private final CharsetDecoder decoder =
        StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

    /** The first bytes of a character that the next chunk completes. */
    private byte[] incomplete = new byte[0];

    private int depth;
    private boolean inString;
    private boolean escaped;

    /** Follows the nesting of the JSON text. */
    private void track(char character) {
      if (inString) {
        inString = escaped || character != '"';
        escaped = !escaped && character == '\\';
      } else if (character == '"') {
        inString = true;
      } else if (character == '{') {
        depth++;
      } else if (character == '}') {
        depth--;
      }
    }

    ByteBuffer escape(ByteBuffer chunk) {
      ByteBuffer bytes =
          ByteBuffer.allocate(incomplete.length + chunk.remaining())
              .put(incomplete)
              .put(chunk)
              .flip();
      CharBuffer text = CharBuffer.allocate(bytes.remaining());
      decoder.decode(bytes, text, false);
      incomplete = new byte[bytes.remaining()];
      bytes.get(incomplete);
      text.flip();
      StringBuilder ascii = new StringBuilder(text.remaining());
      while (text.hasRemaining()) {
        char character = text.get();
        track(character);
        if (character == '}' && !inString && depth == 0) {
          ascii.append("}\n");
        } else if (character == '\n') {
          ascii.append(depth == 0 ? "" : " ");
        } else if (character < 0x80) {
          ascii.append(character);
        } else {
          ascii.append("\\u").append(HexFormat.of().toHexDigits(character));
        }
      }
      return ByteBuffer.wrap(ascii.toString().getBytes(StandardCharsets.US_ASCII));
    }
  }
}

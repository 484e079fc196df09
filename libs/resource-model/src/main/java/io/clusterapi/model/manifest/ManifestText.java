package io.clusterapi.model.manifest;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Decodes files. UTF-8 and, with a byte order mark, UTF-16 are accepted, as by kubectl. Other
 * encodings are refused, since a wrong guess would silently change letters.
 */
public final class ManifestText {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final String REMEDY = "save the file as UTF-8";

  private ManifestText() {}

  /**
   * The text without its byte order mark.
   *
   * @throws ManifestInvalid with the line that has another encoding, and the solution
   */
  public static String decode(byte[] input) {
    if (startsWith(input, 0xFF, 0xFE)) {
      return utf16(input, StandardCharsets.UTF_16LE);
    }
    if (startsWith(input, 0xFE, 0xFF)) {
      return utf16(input, StandardCharsets.UTF_16BE);
    }
    int mark = startsWith(input, 0xEF, 0xBB, 0xBF) ? 3 : 0;
    for (int i = mark; i < Math.min(input.length, mark + 4); i++) {
      if (input[i] == 0) {
        throw invalid(
            1, "the text is encoded as UTF-16 or UTF-32 without a byte order mark: " + REMEDY);
      }
    }
    return utf8(input, mark);
  }

  private static String utf8(byte[] input, int from) {
    ByteBuffer bytes = ByteBuffer.wrap(input, from, input.length - from);
    CharBuffer text = CharBuffer.allocate(bytes.remaining());
    CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    CoderResult result = decoder.decode(bytes, text, true);
    if (result.isError()) {
      int wrong = input[bytes.position()] & 0xFF;
      throw invalid(
          line(text.flip()),
          "the byte 0x%02X is not UTF-8 (in the Windows code page 1252 it is '%s'): %s"
              .formatted(wrong, new String(new byte[] {(byte) wrong}, WINDOWS), REMEDY));
    }
    return text.flip().toString();
  }

  private static String utf16(byte[] input, Charset charset) {
    if (input.length % 2 != 0) {
      throw invalid(1, "this UTF-16 text is cut off in the middle of a character: " + REMEDY);
    }
    return new String(input, 2, input.length - 2, charset);
  }

  private static ManifestInvalid invalid(int line, String problem) {
    return new ManifestInvalid(0, line, 0, "line " + line + ": " + problem);
  }

  private static int line(CharSequence before) {
    return before.toString().split("\\R", -1).length;
  }

  private static boolean startsWith(byte[] input, int... bytes) {
    if (input.length < bytes.length) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      if ((input[i] & 0xFF) != bytes[i]) {
        return false;
      }
    }
    return true;
  }
}

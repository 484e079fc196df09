package io.clusterapi.model.manifest;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * Gives SnakeYAML's scanner a text that is in memory. SnakeYAML's own reader copies the current
 * word for each 1,024 characters that it grows, which takes half a minute for 2 MiB on a small
 * heap.
 */
final class TextReader extends StreamReader {
  private static final String NAME = "'string'";
  private static final int BYTE_ORDER_MARK = 0xFEFF;

  private final int[] text;

  /** The number of code points before the first one that YAML forbids. */
  private final int printable;

  private int index;
  private int documentStart;
  private int line;
  private int column;

  TextReader(String text) {
    super("");
    this.text = text.codePoints().toArray();
    this.printable = (int) text.codePoints().takeWhile(StreamReader::isPrintable).count();
  }

  @Override
  public Mark getMark() {
    return new Mark(NAME, index, line, column, text, index);
  }

  @Override
  public void forward() {
    forward(1);
  }

  @Override
  public void forward(int length) {
    for (int i = 0; i < length && has(index); i++) {
      int passed = text[index++];
      if (Constant.LINEBR.has(passed) || (passed == '\r' && has(index) && text[index] != '\n')) {
        line++;
        column = 0;
      } else if (passed != BYTE_ORDER_MARK) {
        column++;
      }
    }
  }

  @Override
  public int peek() {
    return peek(0);
  }

  @Override
  public int peek(int ahead) {
    return has(index + ahead) ? text[index + ahead] : 0;
  }

  @Override
  public String prefix(int length) {
    return new String(text, index, has(index + length - 1) ? length : text.length - index);
  }

  /** The scanner calls this only within a line. */
  @Override
  public String prefixForward(int length) {
    String prefix = prefix(length);
    index += length;
    column += length;
    return prefix;
  }

  @Override
  public int getIndex() {
    return index;
  }

  @Override
  public int getDocumentIndex() {
    return index - documentStart;
  }

  @Override
  public void resetDocumentIndex() {
    documentStart = index;
  }

  @Override
  public int getLine() {
    return line;
  }

  @Override
  public int getColumn() {
    return column;
  }

  private boolean has(int position) {
    if (position >= printable && printable < text.length) {
      throw new ReaderException(
          NAME, printable, text[printable], "special characters are not allowed");
    }
    return position < text.length;
  }
}

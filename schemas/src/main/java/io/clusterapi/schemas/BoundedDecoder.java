package io.clusterapi.schemas;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.Utf8;

/**
 * Reads a record without trusting its lengths. Avro allocates memory for a string or an array as
 * soon as it has read its length. So a record of 14 bytes that claims a string of 1 GB would crash
 * the service, and again after every restart, because the record still exists. This decoder accepts
 * no length beyond the remaining bytes.
 */
final class BoundedDecoder extends Decoder {
  private static final int LONGEST_SHARED = 512;

  private final BinaryDecoder input;

  BoundedDecoder(byte[] bytes, int offset) {
    input = DecoderFactory.get().binaryDecoder(bytes, offset, bytes.length - offset, null);
  }

  /** The length of the next value, in bytes. */
  private int length() throws IOException {
    long length = input.readLong();
    if (length < 0) {
      throw new AvroRuntimeException("negative length " + length);
    }
    return (int) withinRest(length);
  }

  /**
   * Every element of the contracts takes at least one byte, so the remaining bytes limit counts
   * too.
   */
  private long withinRest(long wanted) throws IOException {
    int rest = input.inputStream().available();
    if (wanted > rest) {
      throw new EOFException(
          "the record declares a length of " + wanted + ", but only " + rest + " bytes are left");
    }
    return wanted;
  }

  private byte[] content() throws IOException {
    byte[] bytes = new byte[length()];
    input.readFixed(bytes, 0, bytes.length);
    return bytes;
  }

  @Override
  public String readString() throws IOException {
    String text = new String(content(), StandardCharsets.UTF_8);
    // States stay in memory, and their reasons, messages and labels are equal in many clusters.
    return text.length() > LONGEST_SHARED ? text : text.intern();
  }

  @Override
  public Utf8 readString(Utf8 old) throws IOException {
    return new Utf8(content());
  }

  @Override
  public ByteBuffer readBytes(ByteBuffer old) throws IOException {
    return ByteBuffer.wrap(content());
  }

  @Override
  public long readArrayStart() throws IOException {
    return withinRest(input.readArrayStart());
  }

  @Override
  public long arrayNext() throws IOException {
    return withinRest(input.arrayNext());
  }

  @Override
  public long readMapStart() throws IOException {
    return withinRest(input.readMapStart());
  }

  @Override
  public long mapNext() throws IOException {
    return withinRest(input.mapNext());
  }

  @Override
  public void readNull() throws IOException {
    input.readNull();
  }

  @Override
  public boolean readBoolean() throws IOException {
    return input.readBoolean();
  }

  @Override
  public int readInt() throws IOException {
    return input.readInt();
  }

  @Override
  public long readLong() throws IOException {
    return input.readLong();
  }

  @Override
  public float readFloat() throws IOException {
    return input.readFloat();
  }

  @Override
  public double readDouble() throws IOException {
    return input.readDouble();
  }

  @Override
  public int readEnum() throws IOException {
    return input.readEnum();
  }

  @Override
  public int readIndex() throws IOException {
    return input.readIndex();
  }

  @Override
  public void readFixed(byte[] bytes, int start, int length) throws IOException {
    input.readFixed(bytes, start, length);
  }

  @Override
  public void skipString() throws IOException {
    input.skipFixed(length());
  }

  @Override
  public void skipBytes() throws IOException {
    input.skipFixed(length());
  }

  @Override
  public void skipFixed(int length) throws IOException {
    input.skipFixed(length);
  }

  @Override
  public long skipArray() throws IOException {
    return withinRest(input.skipArray());
  }

  @Override
  public long skipMap() throws IOException {
    return withinRest(input.skipMap());
  }
}

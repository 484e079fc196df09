package io.clusterapi.certificates.sealed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SealedFileTest {
  private static final String OLD = Base64.getEncoder().encodeToString(new byte[32]);
  private static final String NEW = Base64.getEncoder().encodeToString(bytes(32));
  private static final String NAME = "a/shop/1.db";
  private static final int SEGMENT = 65_536;

  @Test
  void contentOfAnySizeComesBack() throws IOException {
    for (int size : new int[] {0, 1, 5 * SEGMENT}) {
      assertThat(open(seal(size, OLD), OLD)).isEqualTo(bytes(size));
    }
    for (int size = SEGMENT - 110; size < SEGMENT - 70; size++) {
      assertThat(open(seal(size, OLD), OLD)).isEqualTo(bytes(size));
    }
  }

  @Test
  void aStoredFileOfTheFirstFormatStaysReadable() throws IOException {
    String stored =
        "Y2FwaS1zZWFsZWQvMSA5YmY4ZDdjMDVkMzc1MDJiIGEvc2hvcC8xLmRiCigAAQIDBAUGBwgJCgsMDQ4PEBES"
            + "ExQVFhcYGRobHB0eHzEyMzQ1NjdCEC5Gz9NCqWGWTxzhqWQ9o+JIZb+EQueOlEUocdMaty8McmdkHy3t";
    assertThat(open(Base64.getDecoder().decode(stored), OLD)).asString(UTF_8).isEqualTo("etcd");
  }

  @Test
  void everyFlippedByteAndEveryCutIsRefused() throws IOException {
    byte[] file = seal(50, OLD);
    for (int at = 0; at < file.length; at++) {
      byte[] flipped = file.clone();
      flipped[at] ^= 1;
      assertRefused(flipped);
      assertRefused(Arrays.copyOf(file, at));
    }
    assertRefused(Arrays.copyOf(file, file.length + 1));
  }

  @Test
  void aCutBetweenSegmentsIsRefused() throws IOException {
    byte[] file = seal(3 * SEGMENT, OLD);
    assertRefused(Arrays.copyOf(file, new String(file, UTF_8).indexOf('\n') + 1 + 2 * SEGMENT));
  }

  @Test
  void theFirstKeyEncryptsAndAllDecrypt() throws IOException {
    String both = NEW + "\n" + OLD + "\n";
    assertThat(open(seal(9, OLD), both)).isEqualTo(bytes(9));
    assertThatThrownBy(() -> open(seal(9, both), OLD))
        .isInstanceOfSatisfying(SealException.class, e -> assertThat(e.isWrongKey()).isTrue());
  }

  @Test
  void aBadKeyIsNamedByItsPlace() {
    assertThatThrownBy(() -> SealKeys.parse(OLD + "\nhunter2"))
        .hasMessageStartingWith("key 2 ")
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> SealKeys.parse("")).isInstanceOf(SealException.class);
  }

  @Test
  void aBrokenSourceIsNotTakenForDamage() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    InputStream broken =
        new SequenceInputStream(
            new ByteArrayInputStream(seal(3 * SEGMENT, OLD), 0, 2 * SEGMENT), closed);
    assertThatThrownBy(() -> SealedFile.open(broken, SealKeys.parse(OLD)).readAllBytes())
        .isExactlyInstanceOf(IOException.class);
  }

  private static void assertRefused(byte[] file) {
    assertThatThrownBy(() -> open(file, OLD)).isInstanceOf(SealException.class);
  }

  private static byte[] seal(int size, String keys) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SealedFile.write(new ByteArrayInputStream(bytes(size)), NAME, SealKeys.parse(keys), file);
    return file.toByteArray();
  }

  private static byte[] open(byte[] file, String keys) throws IOException {
    try (InputStream plain =
        SealedFile.open(new ByteArrayInputStream(file), SealKeys.parse(keys))) {
      return plain.readAllBytes();
    }
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }
}

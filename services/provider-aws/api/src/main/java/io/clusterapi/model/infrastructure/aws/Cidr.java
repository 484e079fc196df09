package io.clusterapi.model.infrastructure.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An IPv4 range, for example {@code 10.0.0.0/16}. */
public record Cidr(int address, int prefix) {
  /** The longest prefix that AWS accepts for a subnet. */
  private static final int SMALLEST = 28;

  private static final int LARGEST = 16;

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  public static Cidr parse(String text) {
    String[] parts = text.split("[./]", -1);
    if (parts.length != 5) {
      throw new IllegalArgumentException("expected an IPv4 range like 10.0.0.0/16, found " + text);
    }
    try {
      int address = 0;
      for (int i = 0; i < 4; i++) {
        int octet = Integer.parseInt(parts[i]);
        if (octet < 0 || octet > 255) {
          throw new NumberFormatException();
        }
        address = address << 8 | octet;
      }
      int prefix = Integer.parseInt(parts[4]);
      if (prefix < 0 || prefix > 32) {
        throw new NumberFormatException();
      }
      return new Cidr(address & mask(prefix), prefix);
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException("expected an IPv4 range like 10.0.0.0/16, found " + text);
    }
  }

  /**
   * Cuts the range into equal blocks and returns the first {@code count}. As upstream, the number
   * of blocks is a power of two.
   *
   * @throws IllegalArgumentException when the blocks would be too small for AWS
   */
  public List<Cidr> split(int count) {
    int inner = innerPrefix(count);
    if (inner > SMALLEST) {
      throw new IllegalArgumentException(
          "%s is too small to split into %d subnets: the smallest subnet that AWS allows is a /%d"
              .formatted(this, count, SMALLEST));
    }
    List<Cidr> blocks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blocks.add(new Cidr(address + (inner == 0 ? 0 : i << (32 - inner)), inner));
    }
    return blocks;
  }

  /** Whether {@link #split} gives blocks that AWS accepts. */
  public boolean canSplit(int count) {
    return count > 0 && innerPrefix(count) <= SMALLEST;
  }

  private int innerPrefix(int count) {
    return prefix + 32 - Integer.numberOfLeadingZeros(count - 1);
  }

  /** Empty unless the text is a range whose size AWS accepts for a VPC or a subnet. */
  public static Optional<Cidr> usable(String text) {
    try {
      return Optional.of(parse(text))
          .filter(range -> range.prefix >= LARGEST && range.prefix <= SMALLEST);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether the two ranges share an address. */
  public boolean overlaps(Cidr other) {
    int common = Math.min(prefix, other.prefix);
    return (address & mask(common)) == (other.address & mask(common));
  }

  public boolean contains(Cidr other) {
    return prefix <= other.prefix && overlaps(other);
  }

  private static int mask(int prefix) {
    return prefix == 0 ? 0 : -1 << (32 - prefix);
  }

  @Override
  public String toString() {
    return "%d.%d.%d.%d/%d"
        .formatted(
            address >>> 24, address >>> 16 & 0xff, address >>> 8 & 0xff, address & 0xff, prefix);
  }
}

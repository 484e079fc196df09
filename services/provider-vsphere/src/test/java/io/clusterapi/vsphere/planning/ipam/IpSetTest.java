package io.clusterapi.vsphere.planning.ipam;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.ipam.IPPoolSpec;
import io.clusterapi.model.ipam.Ip;
import io.clusterapi.model.ipam.IpRange;
import io.clusterapi.model.ipam.IpSet;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpSetTest {
  private static IPPoolSpec pool(int prefix, String gateway, String... addresses) {
    IPPoolSpec pool = new IPPoolSpec();
    pool.prefix = prefix;
    pool.gateway = gateway;
    pool.addresses = List.of(addresses);
    return pool;
  }

  @Test
  void gatewayNetworkAndBroadcastAreWithheld() {
    IPPoolSpec pool = pool(29, "10.0.0.1", "10.0.0.0/29");
    assertThat(IpSet.of(pool).size()).isEqualTo(5);
    assertThat(IpSet.of(pool).lowest()).isEqualTo(Ip.parse("10.0.0.2"));

    pool.allocateReservedIPAddresses = true;
    assertThat(IpSet.of(pool).size()).isEqualTo(7);
  }

  @Test
  void aHugeRangeIsOneEntry() {
    IPPoolSpec pool = pool(8, "fd00::1", "fd00::/8");
    pool.excludedAddresses = List.of("fd00::/64");

    assertThat(IpSet.of(pool).size())
        .isEqualTo(BigInteger.TWO.pow(120).subtract(BigInteger.TWO.pow(64)));
    assertThat(IpSet.of(pool).lowest().orElseThrow()).hasToString("fd00:0:0:1::");
  }

  @ParameterizedTest
  @CsvSource({
    "0:0:0:0:0:0:0:1, ::1",
    "::, ::",
    "FD00:0:0:1:0:0:1:0, fd00::1:0:0:1:0",
    "1:0:2:3:4:5:6:7, 1:0:2:3:4:5:6:7",
    "255.0.0.1, 255.0.0.1"
  })
  void anAddressHasOneText(String given, String canonical) {
    assertThat(Ip.parse(given).orElseThrow()).hasToString(canonical);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "10.0.0.01",
        "10.0.0.9-10.0.0.1",
        "10.0.0.1-fd00::1",
        "10.0.0.0/33",
        "::ffff:a00:1",
        "fe80::1%eth0"
      })
  void otherTextsAreNoRange(String text) {
    assertThat(IpRange.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rangesAgreeWithASetOfSingleAddresses(long seed) {
    Random random = new Random(seed);
    IPPoolSpec pool = pool(16, null);
    pool.addresses = new ArrayList<>();
    pool.excludedAddresses = new ArrayList<>();
    TreeSet<Integer> expected = new TreeSet<>();
    for (int i = 0; i < 10; i++) {
      int first = random.nextInt(60);
      int last = first + random.nextInt(15);
      (i < 5 ? pool.addresses : pool.excludedAddresses).add("10.0.1." + first + "-10.0.1." + last);
      IntStream.rangeClosed(first, last).boxed().forEach(i < 5 ? expected::add : expected::remove);
    }

    assertThat(IpSet.of(pool).size()).isEqualTo(expected.size());
    assertThat(IpSet.of(pool).lowest().map(Ip::toString))
        .isEqualTo(expected.stream().findFirst().map(host -> "10.0.1." + host));
  }

  static LongStream seeds() {
    return LongStream.range(0, 50).map(seed -> seed * 1_000_003);
  }
}

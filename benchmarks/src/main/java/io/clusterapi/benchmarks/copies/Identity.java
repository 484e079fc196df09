package io.clusterapi.benchmarks.copies;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterapi.aws.planning.AwsNames;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.benchmarks.clusters.Fleet;
import io.clusterapi.planning.ChildNames;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The words that tell the original cluster from its copies: its name, its address and its IDs. */
final class Identity {
  static final String NAME = nameOf(0);

  /** IDs of resources, ends of ARNs, and client tokens. All clusters share an image. */
  private static final Pattern CLOUD_ID =
      Pattern.compile("(?<![0-9a-f]|ami-)[0-9a-f]{16,32}(?![0-9a-f])");

  private static final Pattern TARGET_GROUP = Pattern.compile("apiserver-target-[a-z0-9]+");

  private final Set<String> ids = new TreeSet<>();
  private final String awsClusterUid;
  private final String targetGroup;
  private final String address;
  private final List<String> otherAddresses;
  private final Map<String, Stencil> stencils = new ConcurrentHashMap<>();

  /**
   * @param uids the UIDs of the original's objects, with {@code awsClusterUid}
   * @param cloud the text of its resources in the cloud
   * @param address the address of its load balancer
   */
  Identity(Collection<String> uids, String awsClusterUid, String cloud, String address) {
    this.address = address;
    this.otherAddresses = findAddressesLike(address);
    this.awsClusterUid = awsClusterUid;
    ids.addAll(uids);
    CLOUD_ID.matcher(cloud).results().map(MatchResult::group).forEach(ids::add);
    this.targetGroup = TARGET_GROUP.matcher(cloud).results().findFirst().orElseThrow().group();
  }

  /** Other loopback addresses of the same length, from the top of 127.0.0.0/8. */
  private static List<String> findAddressesLike(String address) {
    return IntStream.iterate(0xfeffff, bits -> bits > 0xffff, bits -> bits - 1)
        .filter(bits -> (bits & 0xff) != 0 && (bits & 0xff) != 0xff)
        .filter(bits -> lengthOf(bits) == address.length())
        .mapToObj(bits -> "127." + (bits >> 16) + "." + (bits >> 8 & 0xff) + "." + (bits & 0xff))
        .filter(other -> !other.equals(address))
        .limit(Copies.MOST)
        .toList();
  }

  /** The length of the address that ends with these 24 bits. */
  private static int lengthOf(int bits) {
    return "127...".length() + digits(bits >> 16) + digits(bits >> 8 & 0xff) + digits(bits & 0xff);
  }

  private static int digits(int octet) {
    return octet < 10 ? 1 : octet < 100 ? 2 : 3;
  }

  private static String nameOf(int number) {
    return "%s-%04d".formatted(Fleet.PREFIX, number);
  }

  /** The copy with this number, from 1 to 9,999. */
  Copy copy(int number) {
    Map<String, String> words = new HashMap<>();
    words.put(NAME, nameOf(number));
    words.put(address, otherAddresses.get(number));
    ids.forEach(id -> words.put(id, scramble(id, number)));
    // Release 0.4 derives this name from the UID in each plan, and makes it shorter.
    String derived = AwsNames.targetGroup(words.get(awsClusterUid), PartKinds.KEY_TARGET_GROUP);
    words.put(targetGroup, derived.substring(0, targetGroup.length()));
    return new Copy(words);
  }

  /** Keeps the hyphens, and the first digit, which is 0 in each ID of AWS. */
  private static String scramble(String id, int number) {
    String digits = ChildNames.token(id, Integer.toString(number));
    char[] scrambled = id.toCharArray();
    int next = 0;
    for (int i = 1; i < scrambled.length; i++) {
      if (scrambled[i] != '-') {
        scrambled[i] = digits.charAt(next++);
      }
    }
    return new String(scrambled);
  }

  /** Turns the original's texts into those of one copy. */
  final class Copy {
    private final Map<String, String> words;

    private Copy(Map<String, String> words) {
      this.words = words;
    }

    String rename(String text) {
      return stencils.computeIfAbsent(text, key -> new Stencil(key, words.keySet())).fill(words);
    }

    byte[] rename(byte[] bytes) {
      return rename(new String(bytes, ISO_8859_1)).getBytes(ISO_8859_1);
    }

    String renameBase64(String encoded) {
      return Base64.getEncoder().encodeToString(rename(Base64.getDecoder().decode(encoded)));
    }
  }
}

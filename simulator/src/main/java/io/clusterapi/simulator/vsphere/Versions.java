package io.clusterapi.simulator.vsphere;

import java.util.Arrays;
import java.util.Map;

/** Which fields a call may have: vCenter reads a call as the API version it names knows it. */
final class Versions {
  private static final String PREFIX = "urn:vim25/";
  private static final Map<String, String> SINCE =
      Map.of("ftEncryptionMode", "7.0.2.0", "allowedDevice", "7.0.0.0");

  private Versions() {}

  /**
   * @param action the SOAPAction, which names the version; the newest when it does not
   * @throws VimFault when that version does not know a field
   */
  static void check(Element call, String action) {
    String version = action.replace("\"", "");
    if (version.startsWith(PREFIX)) {
      check(call, numbers(version.substring(PREFIX.length())));
    }
  }

  private static void check(Element element, int[] version) {
    String since = SINCE.get(element.name());
    if (since != null && Arrays.compare(version, numbers(since)) < 0) {
      throw new VimFault(
          "InvalidRequest", "Unexpected element tag \"" + element.name() + "\" seen");
    }
    element.children().forEach(child -> check(child, version));
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }
}

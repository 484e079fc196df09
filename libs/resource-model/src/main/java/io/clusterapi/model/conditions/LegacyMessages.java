package io.clusterapi.model.conditions;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The only reader of our own messages. Releases up to 0.7 stored some facts only as text, and this
 * class recovers them where the typed field is absent.
 *
 * <p>The patterns describe released text, so they never change, and new facts get none.
 */
public final class LegacyMessages {
  private static final Pattern CLUSTER = Pattern.compile("^Cluster ([^: ]+): ");
  private static final Pattern TURNED = Pattern.compile("(\\S+): (\\w+ -> )?(True|False|Unknown)");
  private static final Pattern CLOUD_CODE = Pattern.compile("\\((\\w+)\\)$");

  /** The user's name ends at the first "with", since the user chooses the manager's name. */
  private static final Pattern REQUEST = Pattern.compile("by (.+?) with (.*)", Pattern.DOTALL);

  private static final Pattern REQUEST_REASONS =
      Pattern.compile("Created|Updated|StatusUpdated|Applied|Scaled|DeletionRequested");

  /** Who sent a request, and with which field manager. */
  public record Request(String user, String manager) {}

  private LegacyMessages() {}

  /** The Cluster that the stored failure of a ClusterResourceSet names. */
  public static Optional<String> findFailedCluster(String message) {
    return first(CLUSTER.matcher(message));
  }

  /** The type of the condition whose new status an act reports; empty for another act. */
  public static String readTurnedCondition(String message) {
    Matcher turned = TURNED.matcher(message);
    return turned.matches() ? turned.group(1) : "";
  }

  /** The author of the request that an act records. */
  public static Optional<Request> findRequest(String reason, String message) {
    Matcher request = REQUEST.matcher(message);
    return REQUEST_REASONS.matcher(reason).matches() && request.matches()
        ? Optional.of(new Request(request.group(1), request.group(2)))
        : Optional.empty();
  }

  /** The cloud's error code in the stored problem of a cloud resource; empty if it has none. */
  public static String readCloudCode(String message) {
    return first(CLOUD_CODE.matcher(message)).orElse("");
  }

  private static Optional<String> first(Matcher matcher) {
    return matcher.results().findFirst().map(found -> found.group(1));
  }
}

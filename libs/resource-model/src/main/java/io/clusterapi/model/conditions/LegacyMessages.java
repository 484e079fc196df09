package io.clusterapi.model.conditions;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.conditions.ConditionCause.Code;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The only reader of our own messages. Releases up to 0.7 stored and sent some facts only as text,
 * and this class recovers them where the typed field is absent.
 *
 * <p>The patterns describe released text, so they never change, and new facts get none.
 */
public final class LegacyMessages {
  private static final String NO_HOST = "The hosts of all control-plane Machines are gone";
  private static final Pattern HOOK = Pattern.compile("^((?:Before|After)\\w+): ");
  private static final Pattern DOWNGRADE = Pattern.compile("(?m)^[ *]*(.*?etcd has no way back)");
  private static final Pattern SNAPSHOT =
      Pattern.compile("(?m)^[ *]*(.*spec\\.beforeUpgrade of EtcdSnapshotSchedule.*)");
  private static final Pattern CLUSTER = Pattern.compile("^Cluster ([^: ]+): ");
  private static final Pattern PART = Pattern.compile("^([a-z][^: ]*)");
  private static final Pattern FIELD = Pattern.compile("^(spec\\.[\\w.]+)");
  private static final Pattern TURNED = Pattern.compile("(\\S+): (\\w+ -> )?(True|False|Unknown)");
  private static final Pattern CLOUD_CODE = Pattern.compile("\\((\\w+)\\)$");

  /** The user's name ends at the first "with", since the user chooses the manager's name. */
  private static final Pattern REQUEST = Pattern.compile("by (.+?) with (.*)", Pattern.DOTALL);

  private static final Pattern REQUEST_REASONS =
      Pattern.compile("Created|Updated|StatusUpdated|Applied|Scaled|DeletionRequested");

  /** Who sent a request, and with which field manager. */
  public record Request(String user, String manager) {}

  private LegacyMessages() {}

  static Optional<ConditionCause> findCause(JsonNode condition, Code code) {
    String message = condition.path("message").asText();
    Optional<ConditionCause> plain = Optional.of(ConditionCause.of(code));
    return switch (code) {
      case CloudResourceFailed -> findSubject(code, PART.matcher(message));
      case ClusterFailed -> findSubject(code, CLUSTER.matcher(message));
      case FieldRejected -> findSubject(code, FIELD.matcher(message));
      case Downgrade -> findLine(code, DOWNGRADE.matcher(message));
      case SnapshotPending -> findLine(code, SNAPSHOT.matcher(message));
      case ControlPlaneLost ->
          Optional.of(
                  new ConditionCause(code, message.equals(NO_HOST) ? "" : ConditionCause.ETCD, ""))
              .filter(any -> message.startsWith(NO_HOST));
      case CredentialsRotated ->
          plain.filter(any -> message.contains("A CredentialRotation has changed the credentials"));
      case GeneratingCertificates -> plain.filter(any -> message.startsWith("Generating "));
      case HoldOverridden -> plain.filter(any -> message.startsWith("Certificates expire soon, "));
      case HookBlocking -> findSubject(code, HOOK.matcher(message));
      case KubeletVersionDiffers ->
          plain.filter(any -> message.startsWith("* Node.status.nodeInfo.kubeletVersion "));
      case PreflightFailed ->
          plain.filter(
              any ->
                  message.contains("is blocked because")
                      || message.contains("Updates in place wait: "));
      case RefreshDue -> Optional.empty();
      case ServerCertificateExpired ->
          plain.filter(any -> message.contains("the server's certificate has expired"));
      case VersionPending ->
          plain.filter(any -> message.startsWith("Waiting until KubeadmControlPlane"));
    };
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

  /** Whether a finding's remedy says that a later check may settle its result. */
  public static boolean asksForRetry(String remedy) {
    return "Run the check again".equals(remedy);
  }

  private static Optional<ConditionCause> findSubject(Code code, Matcher subject) {
    return first(subject).map(found -> new ConditionCause(code, found, ""));
  }

  private static Optional<ConditionCause> findLine(Code code, Matcher line) {
    return first(line).map(found -> new ConditionCause(code, "", found.strip()));
  }

  private static Optional<String> first(Matcher matcher) {
    return matcher.results().findFirst().map(found -> found.group(1));
  }
}

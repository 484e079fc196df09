package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.provider.contract.PolicyContract;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AwsPolicyTest extends PolicyContract<AwsFixture> {
  private static final Pattern CALL =
      Pattern.compile(
          "software\\.amazon\\.awssdk\\.services\\.(\\w+?)(?:v2)?\\.\\w+Client\\.(\\w)(\\w+)\\(.*");

  /** Methods of the clients that make no call, and the call that every caller may make. */
  private static final Pattern FREE =
      Pattern.compile(".*:(Builder|Close|Utilities|GetCallerIdentity)");

  private static final Map<String, String> OTHER_NAMES =
      Map.of("s3:ListObjectsV2", "s3:ListBucket");

  private final ProviderPolicy policy =
      ProviderCatalog.named("aws").orElseThrow().policy().orElseThrow();

  AwsPolicyTest() {
    super(new AwsFixture(), "iam:PassRole", "is not authorized to perform: iam:PassRole");
  }

  /** Reads the code, so it also sees the calls that no other test reaches. */
  @Test
  void thePolicyHasEachCallOfTheCodeAndAReasonForEachOtherAction() {
    Set<String> called = new TreeSet<>();
    ArchConfiguration.withThreadLocalScope(settings -> {
      settings.setResolveMissingDependenciesFromClassPath(false);
      new ClassFileImporter()
          .importUrl(AwsService.class.getProtectionDomain().getCodeSource().getLocation())
          .forEach(type ->
              type.getCodeUnitAccessesFromSelf()
                  .forEach(access -> action(access).ifPresent(called::add)));
    });
    List<ProviderPolicy.Right> rights = policy.rights(policy.features());

    assertThat(called)
        .as("calls, which policies/aws.txt must have")
        .isSubsetOf(ProviderPolicy.actions(rights));
    assertThat(rights)
        .filteredOn(right -> right.reason().isEmpty())
        .map(ProviderPolicy.Right::action)
        .as("actions without a reason, which the code must call")
        .isSubsetOf(called);
  }

  private static Optional<String> action(JavaAccess<?> access) {
    Matcher call = CALL.matcher(access.getTarget().getFullName());
    if (!call.matches()) {
      return Optional.empty();
    }
    String action = call.group(1) + ":" + call.group(2).toUpperCase(Locale.ROOT) + call.group(3);
    return Optional.of(OTHER_NAMES.getOrDefault(action, action))
        .filter(FREE.asMatchPredicate().negate());
  }

  @Test
  void theDefaultFitsIntoOneManagedPolicyAndMakesNoRoles() {
    String document = policy.write(policy.defaultFeatures(), List.of());

    assertThat(document).doesNotContain("iam:CreateRole", "iam:AttachRolePolicy");
    assertThat(document.replaceAll("\\s", "").length()).isLessThanOrEqualTo(6_144);
  }
}

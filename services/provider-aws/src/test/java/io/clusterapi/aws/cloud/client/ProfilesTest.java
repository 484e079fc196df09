package io.clusterapi.aws.cloud.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/** Login profiles as the AWS command line writes them. */
class ProfilesTest {
  private static final String NEVER_LOGGED_IN = "never-logged-in-by-anybody";

  /** If a module is missing, the SDK fails before it looks for the login. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        [profile work]
        sso_start_url = https://%s.example/start
        sso_region = eu-central-1
        sso_account_id = 123456789012
        sso_role_name = builder
        """,
        """
        [profile work]
        sso_session = company
        sso_account_id = 123456789012
        sso_role_name = builder
        [sso-session company]
        sso_region = eu-central-1
        sso_start_url = https://%s.example/start
        """,
        """
        [profile work]
        region = eu-central-1
        login_session = arn:aws:iam::123456789012:user/%s
        """
      })
  void theSdkReadsAProfileAndLooksForItsLogin(String profile) {
    ProfileFile file =
        ProfileFile.builder()
            .type(ProfileFile.Type.CONFIGURATION)
            .content(
                new ByteArrayInputStream(
                    profile.formatted(NEVER_LOGGED_IN).getBytes(StandardCharsets.UTF_8)))
            .build();
    Throwable failure =
        catchThrowable(() ->
            ProfileCredentialsProvider.builder()
                .profileFile(file)
                .profileName("work")
                .build()
                .resolveCredentials());
    assertThat(failure).isNotNull();
    assertThat(failure).hasMessageNotContainingAny("class path", "classpath", "did not contain");
  }
}

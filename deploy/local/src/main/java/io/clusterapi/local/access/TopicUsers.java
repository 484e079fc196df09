package io.clusterapi.local.access;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.BrokerSecurity;
import io.clusterapi.model.admission.Names;
import io.clusterapi.schemas.KafkaPrefix;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The users of the topics, which Kafka stores as SCRAM credentials and ACLs.
 *
 * <p>A login is the user's name with a random suffix. Kafka keeps a connection open after its
 * password has changed, so a new user of the same name would otherwise restore its access.
 *
 * <p>A revoked login stays, with a password that nobody knows. When Kafka 4.1 replays the deletion
 * of a credential at its start, it can drop all other credentials too ({@code ScramDelta.apply}).
 */
public record TopicUsers(Admin admin, KafkaPrefix prefix) {
  private static final Pattern LOGIN = Pattern.compile("[a-z0-9-]+\\.[0-9a-f]{8}");
  private static final ScramMechanism MECHANISM =
      ScramMechanism.fromMechanismName(BrokerSecurity.USER_MECHANISM);

  /** Kafka's minimum. The passwords are random, so more would add nothing. */
  private static final int ITERATIONS = 4096;

  /** Marks a revoked login. The iterations are all that Kafka shows of a credential. */
  private static final int REVOKED_ITERATIONS = ITERATIONS + 1;

  private static final SecureRandom RANDOM = new SecureRandom();

  /** A user without roles is left from an interrupted command, or from another prefix. */
  public record TopicUser(String login, List<TopicRole> roles, KafkaPrefix prefix) {
    public String name() {
      return login.substring(0, login.indexOf('.'));
    }

    /** Its consumer groups begin with this, so it cannot join those of the services. */
    public String groupPrefix() {
      return prefix.add("user." + name() + ".");
    }
  }

  /** A new user. Kafka keeps only a hash of the password. */
  public record Credentials(TopicUser user, String password) {
    @Override
    public String toString() {
      return "Credentials[" + user + "]";
    }
  }

  public TopicUsers(Admin admin) {
    this(admin, KafkaPrefix.NONE);
  }

  /** The password is stored first and revoked last, so {@link #list} finds each owner of ACLs. */
  public Credentials create(String name, Set<TopicRole> roles) {
    Names.dnsLabel(name)
        .ifPresent(problem -> {
          throw new Failure(
              "The name '%s' is not valid: %s.".formatted(name, problem),
              "Choose a name such as billing.");
        });
    if (!named(name).isEmpty()) {
      throw new Failure(
          "The Kafka user %s already exists.".formatted(name),
          "To change a Kafka user's password or roles, revoke the user and create it again: ./capi"
              + " topic-user revoke "
              + name);
    }
    TopicUser user =
        new TopicUser(name + "." + randomHex(4), roles.stream().sorted().toList(), prefix);
    String password = setRandomPassword(user, ITERATIONS);
    Set<AclBinding> acls = new HashSet<>();
    roles.forEach(role -> acls.addAll(role.acls(user.login(), prefix)));
    acls.add(
        TopicRole.allow(
            user.login(),
            AclOperation.READ,
            new ResourcePattern(ResourceType.GROUP, user.groupPrefix(), PatternType.PREFIXED)));
    await(admin.createAcls(acls).all());
    return new Credentials(user, password);
  }

  public List<TopicUser> list() {
    Set<AclBinding> acls = Set.copyOf(await(admin.describeAcls(AclBindingFilter.ANY).values()));
    return await(admin.describeUserScramCredentials().all()).values().stream()
        .filter(each -> !isRevoked(each))
        .map(UserScramCredentialsDescription::name)
        .filter(LOGIN.asMatchPredicate())
        .sorted()
        .map(login ->
            new TopicUser(
                login,
                Stream.of(TopicRole.values())
                    .filter(role -> acls.contains(role.definingAcl(login, prefix)))
                    .toList(),
                prefix))
        .toList();
  }

  /** Kafka checks the ACLs for each request, so open connections lose their access too. */
  public void revoke(String name) {
    List<TopicUser> users = named(name);
    if (users.isEmpty()) {
      throw new Failure(
          "There is no Kafka user %s.".formatted(name), "List the users: ./capi topic-user list");
    }
    for (TopicUser user : users) {
      await(
          admin
              .deleteAcls(
                  List.of(
                      new AclBindingFilter(
                          ResourcePatternFilter.ANY,
                          new AccessControlEntryFilter(
                              "User:" + user.login(),
                              null,
                              AclOperation.ANY,
                              AclPermissionType.ANY))))
              .all());
      setRandomPassword(user, REVOKED_ITERATIONS);
    }
  }

  private String setRandomPassword(TopicUser user, int iterations) {
    String password = randomHex(24);
    await(
        admin
            .alterUserScramCredentials(
                List.of(
                    new UserScramCredentialUpsertion(
                        user.login(), new ScramCredentialInfo(MECHANISM, iterations), password)))
            .all());
    return password;
  }

  private static boolean isRevoked(UserScramCredentialsDescription user) {
    return user.credentialInfos().stream()
        .anyMatch(credential -> credential.iterations() == REVOKED_ITERATIONS);
  }

  private List<TopicUser> named(String name) {
    return list().stream().filter(user -> user.name().equals(name)).toList();
  }

  private static <T> T await(KafkaFuture<T> call) {
    try {
      return call.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof KafkaException known ? known : e;
    }
  }

  private static String randomHex(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}

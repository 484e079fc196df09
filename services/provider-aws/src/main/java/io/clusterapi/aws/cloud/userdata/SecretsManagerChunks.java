package io.clusterapi.aws.cloud.userdata;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.secretsmanager.model.Tag;

/** Chunks of bootstrap data as secrets of Secrets Manager. */
record SecretsManagerChunks(AwsCalls calls) implements ChunkStore {
  /** Upstream's IAM policy does not allow updates, so an old secret is deleted first. */
  @Override
  public Uni<Void> write(Account account, String name, byte[] chunk, Map<String, String> tags) {
    return create(account, name, chunk, tags)
        .onFailure(failure -> CloudException.is(failure, Category.ALREADY_EXISTS))
        .recoverWithUni(
            () -> delete(account, name).flatMap(_ -> create(account, name, chunk, tags)));
  }

  /** The token makes a repeated request with the same data harmless. */
  private Uni<Void> create(Account account, String name, byte[] chunk, Map<String, String> tags) {
    String token = ChildNames.token(name, UserData.encoded(chunk));
    List<Tag> marks =
        tags.entrySet().stream()
            .map(entry -> Tag.builder().key(entry.getKey()).value(entry.getValue()).build())
            .toList();
    return calls
        .secrets(
            account,
            AwsCalls.WRITE,
            "CreateSecret " + name,
            secrets ->
                secrets.createSecret(r ->
                    r.name(name)
                        .clientRequestToken(token)
                        .secretBinary(SdkBytes.fromByteArray(chunk))
                        .tags(marks)))
        .replaceWithVoid();
  }

  @Override
  public Uni<Void> delete(Account account, String name) {
    return calls
        .secrets(
            account,
            AwsCalls.WRITE,
            "DeleteSecret " + name,
            secrets -> secrets.deleteSecret(r -> r.secretId(name).forceDeleteWithoutRecovery(true)))
        .replaceWithVoid()
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithNull();
  }
}

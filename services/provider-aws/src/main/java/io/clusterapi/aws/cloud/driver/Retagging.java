package io.clusterapi.aws.cloud.driver;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartRequest;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Gives existing resources of EC2 and load balancing the declared tags, and removes the keys that
 * are no longer declared. Other people's tags stay.
 */
public final class Retagging {
  private static final int LONGEST_KEY = 128;

  private Retagging() {}

  public static Uni<Void> ec2(
      AwsCalls calls, PartTry attempt, String id, Map<String, String> wanted) {
    return ec2(calls, attempt, List.of(id), wanted);
  }

  public static Uni<Void> ec2(
      AwsCalls calls, PartTry attempt, List<String> ids, Map<String, String> wanted) {
    String names = String.join(", ", ids);
    return apply(
        attempt,
        keys -> {
          List<Tag> tags = keys.stream().map(key -> Tag.builder().key(key).build()).toList();
          return calls.ec2(
              attempt.account(),
              AwsCalls.WRITE,
              "DeleteTags of " + names,
              ec2 -> ec2.deleteTags(r -> r.resources(ids).tags(tags)));
        },
        () ->
            calls.ec2(
                attempt.account(),
                AwsCalls.WRITE,
                "CreateTags of " + names,
                ec2 -> ec2.createTags(r -> r.resources(ids).tags(AwsCalls.tags(wanted)))));
  }

  public static Uni<Void> apply(
      PartTry attempt, Function<List<String>, Uni<?>> remove, Supplier<Uni<?>> add) {
    PartRequest request = attempt.request();
    // A creation sets the tags itself, unless it finds the resource of an abandoned attempt.
    if (request.adopted() || (request.verb() != PartRequest.Verb.UPDATE && !request.uncertain())) {
      return Uni.createFrom().voidItem();
    }
    List<String> keys = attempt.removedTags().stream().filter(Retagging::isValid).toList();
    // DeleteTags without keys would remove every tag.
    Uni<Void> removed =
        keys.isEmpty() ? Uni.createFrom().voidItem() : remove.apply(keys).replaceWithVoid();
    return removed.flatMap(_ -> add.get().replaceWithVoid());
  }

  /** AWS has refused to set any other key, and would refuse to remove it. */
  private static boolean isValid(String key) {
    return !key.isEmpty() && key.length() <= LONGEST_KEY && !key.startsWith("aws:");
  }
}

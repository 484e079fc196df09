package io.clusterapi.aws.cloud.client;

import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/**
 * Reads a list of AWS to its end, and joins the pages into one answer. Any page may be short or
 * empty while more follow. A request for a single item ends with the first item.
 *
 * <p>The SDK's paginators would leave the choice to each driver, and would bypass the rate limit
 * and the repetition of a failed page. So the driver's call runs once for each page, and {@link
 * #INTERCEPTOR} puts the token into its request.
 */
final class AwsPages<R> {
  /** AWS's smallest usual page has 50 items. */
  static final int MOST_PAGES = 200;

  private static final List<String> ANSWER_TOKENS =
      List.of("NextToken", "nextToken", "NextMarker", "NextContinuationToken", "Marker");
  private static final List<String> REQUEST_TOKENS =
      List.of("NextToken", "nextToken", "ContinuationToken", "Marker");
  private static final List<String> SIZES =
      List.of("MaxResults", "maxResults", "MaxRecords", "MaxKeys", "MaxItems", "PageSize");

  /** The SDK runs {@code modifyRequest} on the thread that starts the call. */
  private static final ScopedValue<AwsPages<?>> STARTING = ScopedValue.newInstance();

  /** Every client needs it. */
  static final ExecutionInterceptor INTERCEPTOR =
      new ExecutionInterceptor() {
        @Override
        public SdkRequest modifyRequest(Context.ModifyRequest context, ExecutionAttributes all) {
          return STARTING.isBound()
              ? STARTING.get().continued(context.request())
              : context.request();
        }
      };

  private final String action;
  private final Supplier<CompletableFuture<R>> call;
  private final Function<Supplier<CompletableFuture<R>>, Uni<R>> send;
  private final List<SdkResponse> pages = new ArrayList<>();
  private volatile String token;
  private volatile boolean single;

  private AwsPages(
      String action,
      Supplier<CompletableFuture<R>> call,
      Function<Supplier<CompletableFuture<R>>, Uni<R>> send) {
    this.action = action;
    this.call = call;
    this.send = send;
  }

  /**
   * The whole answer of a call, whether it has pages or not.
   *
   * @param call starts one request, on the calling thread
   * @param send makes the call for one page
   */
  static <R> Uni<R> whole(
      String action,
      Supplier<CompletableFuture<R>> call,
      Function<Supplier<CompletableFuture<R>>, Uni<R>> send) {
    return Uni.createFrom().deferred(() -> new AwsPages<>(action, call, send).next());
  }

  private Uni<R> next() {
    return send.apply(this::start).flatMap(this::received);
  }

  private CompletableFuture<R> start() {
    return ScopedValue.where(STARTING, this).call(call::get);
  }

  private SdkRequest continued(SdkRequest request) {
    single = value(request, SIZES).filter(Integer.valueOf(1)::equals).isPresent();
    if (token == null) {
      return request;
    }
    SdkRequest.Builder next = request.toBuilder();
    field(request, REQUEST_TOKENS).orElseThrow().set(next, token);
    return next.build();
  }

  private Uni<R> received(R answer) {
    if (!(answer instanceof SdkResponse page)) {
      return Uni.createFrom().item(answer);
    }
    pages.add(page);
    token = value(page, ANSWER_TOKENS).map(Object::toString).orElse("");
    if (token.isEmpty() || (single && hasItems(page))) {
      return Uni.createFrom().item(pages.size() == 1 ? answer : joined(page));
    }
    if (pages.size() == MOST_PAGES) {
      throw CloudException.of(
          Category.NOT_YET,
          Diagnosis.of(
                  "%s: AWS returned more than %d pages of results".formatted(action, MOST_PAGES))
              .meanwhile("the provider tries again"));
    }
    return next();
  }

  /** The last page, with the items of all pages. */
  @SuppressWarnings("unchecked") // a page's builder builds a page of the same type
  private R joined(SdkResponse last) {
    SdkResponse.Builder whole = last.toBuilder();
    lists(last)
        .forEach(list ->
            list.set(whole, pages.stream().<Object>flatMap(page -> items(list, page)).toList()));
    return (R) whole.build();
  }

  private static boolean hasItems(SdkResponse page) {
    return lists(page).anyMatch(list -> items(list, page).findAny().isPresent());
  }

  private static Stream<SdkField<?>> lists(SdkResponse page) {
    return page.sdkFields().stream()
        .filter(field -> field.getValueOrDefault(page) instanceof List<?>);
  }

  private static Stream<?> items(SdkField<?> list, SdkResponse page) {
    return ((List<?>) list.getValueOrDefault(page)).stream();
  }

  private static Optional<Object> value(SdkPojo message, List<String> names) {
    return field(message, names).map(field -> field.getValueOrDefault(message));
  }

  /** The first of these members that the message's type has. */
  private static Optional<SdkField<?>> field(SdkPojo message, List<String> names) {
    for (String name : names) {
      for (SdkField<?> field : message.sdkFields()) {
        if (field.memberName().equals(name)) {
          return Optional.of(field);
        }
      }
    }
    return Optional.empty();
  }
}

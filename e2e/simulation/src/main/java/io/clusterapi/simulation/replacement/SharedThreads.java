package io.clusterapi.simulation.replacement;

import io.clusterapi.simulation.kernel.Replaces;
import io.clusterapi.simulation.kernel.ReplacesField;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.fabric8.kubernetes.client.utils.CachedSingleThreadScheduler;
import io.grpc.internal.SharedResourceHolder;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.infrastructure.MutinyScheduler;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import software.amazon.awssdk.http.nio.netty.SdkEventLoopGroup;

/** Gives each process its own threads where a library has them once in a JVM. */
public final class SharedThreads {
  private static final String MUTINY = "io.smallrye.mutiny.infrastructure.Infrastructure.";

  private SharedThreads() {}

  @ReplacesField(MUTINY + "DEFAULT_EXECUTOR")
  public static Object mutinyExecutor(Object shared) {
    return own("Mutiny's executor", shared, Executors::newCachedThreadPool);
  }

  @ReplacesField(MUTINY + "DEFAULT_SCHEDULER")
  public static Object mutinyScheduler(Object shared) {
    return own(
        "Mutiny's scheduler",
        shared,
        () -> new MutinyScheduler(Infrastructure.getDefaultExecutor()));
  }

  @ReplacesField("io.fabric8.kubernetes.client.utils.Utils.SHARED_SCHEDULER")
  public static Object fabric8Scheduler(Object shared) {
    return own("fabric8's scheduler", shared, CachedSingleThreadScheduler::new);
  }

  @ReplacesField("io.clusterapi.workload.api.NameServers.BY_SERVERS")
  public static Object nameServers(Object shared) {
    return own("name servers", shared, ConcurrentHashMap::new);
  }

  @ReplacesField("io.netty.util.concurrent.GlobalEventExecutor.INSTANCE")
  public static Object nettyExecutor(Object shared) {
    return own("Netty's executor", shared, () -> another(shared));
  }

  /** It keeps each event loop that has used it, and so would keep every ended process. */
  @ReplacesField("io.netty.resolver.DefaultAddressResolverGroup.INSTANCE")
  public static Object nettyResolvers(Object shared) {
    return own("Netty's resolvers", shared, () -> another(shared));
  }

  /** It keeps each reader of a file, and so would keep every ended simulation. */
  @ReplacesField("io.clusterapi.certificates.ReloadedFiles.READERS")
  public static Object fileReaders(Object shared) {
    return own("readers of files", shared, ConcurrentHashMap::new);
  }

  private static Object another(Object singleton) {
    try {
      Constructor<?> hidden = singleton.getClass().getDeclaredConstructor();
      hidden.setAccessible(true);
      return hidden.newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(singleton.getClass() + " has changed", e);
    }
  }

  /** The threads of parallel streams serve the whole JVM, outside the simulation. */
  @Replaces(value = "java.util.stream.*.parallel", callers = "io.clusterapi.")
  public static Object parallel(BaseStream<?, ?> stream) {
    return stream;
  }

  @Replaces(value = "java.util.*.parallelStream", callers = "io.clusterapi.")
  public static Stream<?> parallelStream(Collection<?> collection) {
    return collection.stream();
  }

  @Replaces("io.grpc.internal.SharedResourceHolder.get")
  public static Object grpcResource(SharedResourceHolder.Resource<?> resource) {
    return VirtualProcess.current().<Object>own(resource, resource::create);
  }

  /** The resource ends with its process. */
  @Replaces("io.grpc.internal.SharedResourceHolder.release")
  public static Object releaseGrpcResource(SharedResourceHolder.Resource<?> resource, Object own) {
    return null;
  }

  @Replaces("software.amazon.awssdk.http.nio.netty.internal.SharedSdkEventLoopGroup.get")
  public static SdkEventLoopGroup awsEventLoops() {
    return SdkEventLoopGroup.builder().numberOfThreads(1).build();
  }

  /** After a jump, a timer with a fixed rate would make up for every period that it missed. */
  @Replaces("io.netty.channel.EventLoop.scheduleAtFixedRate")
  public static ScheduledFuture<?> periodically(
      ScheduledExecutorService loop, Runnable task, long first, long period, TimeUnit unit) {
    return loop.scheduleWithFixedDelay(task, first, period, unit);
  }

  private static Object own(String key, Object shared, Supplier<Object> create) {
    // A library that is still loading must find its field empty.
    return shared == null
        ? null
        : VirtualProcess.find().map(process -> process.own(key, create)).orElse(shared);
  }
}

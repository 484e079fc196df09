package io.clusterapi.simulation.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulation.agent.Redirects.Redirect;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.Type;

/** The agent finds its targets by name. It would silently miss one that a new version renames. */
class AgentTargetsTest {
  /** For each pattern of owners, the class that declares the replaced method. */
  private static final Map<String, String> DECLARING_CLASSES =
      Map.of(
          "java/time/Clock*", "java/time/Clock",
          "java/util/*", "java/util/Collection",
          "java/util/stream/*", "java/util/stream/BaseStream",
          "io/clusterapi/*", "io/quarkus/hibernate/reactive/panache/PanacheEntityBase");

  static Stream<Named<Redirect>> redirects() throws Exception {
    return Agent.readRedirects().all().stream()
        .map(redirect -> Named.of(redirect.replacedOwner + "." + redirect.replacedName, redirect));
  }

  @ParameterizedTest
  @MethodSource("redirects")
  void theReplacedMemberExists(Redirect redirect) throws Exception {
    String name = DECLARING_CLASSES.getOrDefault(redirect.replacedOwner, redirect.replacedOwner);
    Class<?> owner = Class.forName(name.replace('/', '.'), false, getClass().getClassLoader());

    if (redirect.ofField) {
      assertThat(owner.getDeclaredField(redirect.replacedName))
          .matches(field -> Modifier.isStatic(field.getModifiers()), "is static");
    } else {
      assertThat(
              Stream.concat(Stream.of(owner.getDeclaredMethods()), Stream.of(owner.getMethods())))
          .filteredOn(method -> method.getName().equals(redirect.replacedName))
          .as("%s.%s, replaced by %s", name, redirect.replacedName, redirect.descriptor)
          .anyMatch(method ->
              redirect.fits(
                  Modifier.isStatic(method.getModifiers()), Type.getMethodDescriptor(method)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "java/lang/Thread, beforeStart",
    "java/lang/Thread, beforeRun",
    "java/lang/Thread, afterInterrupt",
    "java/lang/Thread, beforeExit",
    "java/lang/Enum, RandomCalls",
    "java/nio/channels/spi/AbstractSelectableChannel, opened",
    "java/nio/channels/spi/AbstractSelector, opened",
    "java/time/Instant, TimeCalls",
    "java/util/concurrent/CompletableFuture, asyncPool",
    "sun/nio/ch/NioSocketImpl, SocketCalls"
  })
  void aChangedClassOfTheJdkCallsTheKernel(String type, String called) throws Exception {
    byte[] changed = new Rewriter(Agent.readRedirects()).rewrite(type, read(type));

    assertThat(changed).asString(ISO_8859_1).contains(called);
  }

  @Test
  void theUsersOfThePoolOfFuturesExist() {
    assertThat(CompletableFuture.class.getMethods())
        .extracting(Method::getName)
        .containsAll(RedirectedCalls.USERS_OF_AN_EXECUTOR);
  }

  private static byte[] read(String type) throws IOException {
    try (InputStream bytes = ClassLoader.getSystemResourceAsStream(type + ".class")) {
      return bytes.readAllBytes();
    }
  }
}

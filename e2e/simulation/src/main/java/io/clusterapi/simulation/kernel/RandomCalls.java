package io.clusterapi.simulation.kernel;

import java.security.SecureRandom;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Random numbers from the seed, for simulated threads. Each calling class has its own sequence, so
 * a library that draws while it loads changes no other choice. TLS keeps its real random numbers.
 */
public final class RandomCalls {
  private static final String OURS = "io.clusterapi.";
  private static final String LOCAL = "java.util.concurrent.ThreadLocalRandom.";

  private RandomCalls() {}

  @Replaces(value = "java.util.UUID.randomUUID", callers = OURS, withCaller = true)
  public static UUID randomUuid(String caller) {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return UUID.randomUUID();
    }
    RandomGenerator random = me.process.random(caller);
    return new UUID((random.nextLong() & ~0xf000L) | 0x4000L, (random.nextLong() >>> 2) | 1L << 63);
  }

  @Replaces(value = LOCAL + "nextInt", callers = "io.", withCaller = true)
  public static int nextInt(ThreadLocalRandom real, int bound, String caller) {
    return seeded(real, caller).nextInt(bound);
  }

  @Replaces(value = LOCAL + "nextInt", callers = "io.", withCaller = true)
  public static int nextInt(ThreadLocalRandom real, int origin, int bound, String caller) {
    return seeded(real, caller).nextInt(origin, bound);
  }

  @Replaces(value = LOCAL + "nextLong", callers = "io.", withCaller = true)
  public static long nextLong(ThreadLocalRandom real, String caller) {
    return seeded(real, caller).nextLong();
  }

  @Replaces(value = LOCAL + "nextLong", callers = "io.", withCaller = true)
  public static long nextLong(ThreadLocalRandom real, long bound, String caller) {
    return seeded(real, caller).nextLong(bound);
  }

  @Replaces(value = LOCAL + "nextLong", callers = "io.", withCaller = true)
  public static long nextLong(ThreadLocalRandom real, long origin, long bound, String caller) {
    return seeded(real, caller).nextLong(origin, bound);
  }

  @Replaces(value = "java.security.SecureRandom.nextInt", callers = OURS, withCaller = true)
  public static int nextInt(SecureRandom real, int bound, String caller) {
    return seeded(real, caller).nextInt(bound);
  }

  @Replaces(value = "java.security.SecureRandom.nextLong", callers = OURS, withCaller = true)
  public static long nextLong(SecureRandom real, String caller) {
    return seeded(real, caller).nextLong();
  }

  @Replaces(value = "java.security.SecureRandom.nextBytes", callers = OURS, withCaller = true)
  public static void nextBytes(SecureRandom real, byte[] target, String caller) {
    seeded(real, caller).nextBytes(target);
  }

  /** A plain {@link Random} has a seed of its own. */
  @Replaces(value = "java.util.Random.nextInt", callers = OURS, withCaller = true)
  public static int nextInt(Random real, int bound, String caller) {
    return (real instanceof SecureRandom ? seeded(real, caller) : real).nextInt(bound);
  }

  @Replaces(value = "java.util.Random.nextDouble", callers = "io.grpc.", withCaller = true)
  public static double nextDouble(Random real, String caller) {
    return seeded(real, caller).nextDouble();
  }

  /**
   * The agent makes this the hash of an enum, so that a map with such keys has one order in each
   * JVM. The JDK's own constants are in maps already.
   */
  public static int hash(Enum<?> constant) {
    return constant.getClass().getModule().isNamed()
        ? System.identityHashCode(constant)
        : constant.name().hashCode();
  }

  private static RandomGenerator seeded(RandomGenerator real, String caller) {
    Task me = Scheduler.currentTask();
    return me == null ? real : me.process.random(caller);
  }
}

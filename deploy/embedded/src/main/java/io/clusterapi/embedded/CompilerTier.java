package io.clusterapi.embedded;

/** The highest tier of a JVM's just-in-time compiler. */
public enum CompilerTier {
  /** Halves the CPU time of a start, and is as fast as optimized code in a new process. */
  C1(1),
  /** Optimizes hot code, for more memory and a longer warm-up. */
  C2(4);

  private final int level;

  CompilerTier(int level) {
    this.level = level;
  }

  /** The JVM option that selects it. */
  public String option() {
    return "-XX:TieredStopAtLevel=" + level;
  }
}

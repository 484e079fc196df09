package io.clusterapi.local;

import io.clusterapi.embedded.CompilerTier;
import io.clusterapi.embedded.JavaCommand;
import java.util.ArrayList;
import java.util.List;

/** The JVM options of services, on this machine and in images. */
public final class JvmOptions {
  /** The same everywhere, since a class-data archive fits only one collector and header size. */
  public static final List<String> SERVICE = service(CompilerTier.C1);

  private JvmOptions() {}

  /**
   * Makes the JVM copy its own messages to a file. By it, the next process recognizes a record that
   * exhausted the heap (ADR 0091).
   *
   * @param file one for each process, in a directory that outlasts a restart
   */
  public static List<String> crashLog(String file) {
    return List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+LogVMOutput", "-XX:LogFile=" + file);
  }

  static List<String> service(CompilerTier compiler) {
    List<String> options = new ArrayList<>(JavaCommand.LOCALE);
    options.add("-XX:+UseSerialGC");
    options.add(JavaCommand.COMPACT_HEADERS);
    options.addAll(JavaCommand.RETURN_MEMORY);
    options.addAll(JavaCommand.FEW_PAGE_FAULTS);
    options.addAll(JavaCommand.FEW_WAKES);
    options.add("-Djava.awt.headless=true");
    // After an OutOfMemoryError any thread may be dead, while the probes still answer.
    options.add("-XX:+ExitOnOutOfMemoryError");
    // After a failover the name of the database leads elsewhere. The default is 30 s.
    options.add("-Dsun.net.inetaddr.ttl=5");
    // Netty and the native cryptography load libraries, at which Java would warn.
    options.add("--enable-native-access=ALL-UNNAMED");
    options.add(compiler.option());
    // A service's classes take 100 to 120 MB. With the default of 21 MB, growing to that size would
    // cost three collections of the whole heap at each start.
    options.add("-XX:MetaspaceSize=160m");
    // The JVM's counters file is not used, and updating it every 50 ms takes a tenth of an idle
    // stack's CPU time.
    options.add("-XX:-UsePerfData");
    return List.copyOf(options);
  }
}

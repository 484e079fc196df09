package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.jni.HelmLib;
import com.sun.jna.Native;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.failure.PlainWords;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@link HelmMain} in a private folder, without the service's environment, and ends it at a
 * limit.
 *
 * @param processorTime the limit for computing; a wait for hooks does not count
 */
public record HelmProcess(HelmFolders folders, int mebibytes, Duration processorTime) {
  private static final boolean LINUX = System.getProperty("os.name").equals("Linux");
  private static final long LOOK_MILLIS = LINUX ? 20 : 200;
  private static final Duration BEYOND_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern OWN_MEMORY = Pattern.compile("RssAnon:\\s*(\\d+)");
  private static final Pattern ALL_MEMORY = Pattern.compile("(?:^|VmRSS:)\\s*(\\d+)");

  /** Returns Helm's complaint, which may quote values; empty after a success. */
  Optional<String> run(Properties call, Map<String, byte[]> files, Duration timeout) {
    try {
      Path folder = folders.create();
      try {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
          Files.write(folder.resolve(file.getKey()), file.getValue());
        }
        try (OutputStream out = Files.newOutputStream(folder.resolve(HelmMain.CALL))) {
          call.store(out, null);
        }
        // An atomic call may wait once more, for its way back.
        int code =
            supervise(
                start(folder),
                timeout.multipliedBy(call.containsKey("atomic") ? 2 : 1).plus(BEYOND_TIMEOUT));
        Path failure = folder.resolve(HelmMain.FAILURE);
        return code == 0
            ? Optional.empty()
            : Optional.of(
                Files.exists(failure)
                    ? Files.readString(failure)
                    : "the Helm process exited with code " + code);
      } finally {
        HelmMain.delete(folder);
      }
    } catch (IOException e) {
      return Optional.of("cluster-svc cannot run the Helm process" + PlainWords.inBrackets(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of("cluster-svc is stopping");
    }
  }

  private Process start(Path folder) throws IOException {
    String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
    String library =
        LINUX ? "helm-linux-" + processor + ".so" : "helm-darwin-10.12-" + processor + ".dylib";
    List<String> jars = new ArrayList<>();
    for (Class<?> type :
        List.of(HelmMain.class, InstallCommand.class, HelmLib.class, Native.class)) {
      jars.add(findJar(type.getName().replace('.', '/') + ".class"));
    }
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx48m",
                "-Xrs",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "--enable-native-access=ALL-UNNAMED",
                "-Djna.encoding=UTF-8",
                "-Djna.tmpdir=" + folder,
                "-cp",
                String.join(File.pathSeparator, jars),
                HelmMain.class.getName(),
                folders.unpack(find(library)).toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "TMPDIR",
                folder.toString(),
                "GOMAXPROCS",
                "1",
                "GOMEMLIMIT",
                mebibytes / 2 + "MiB"));
    return builder.start();
  }

  private static URL find(String resource) {
    URL found = HelmProcess.class.getClassLoader().getResource(resource);
    if (found == null) {
      throw ChartFailure.of(
          AddonReason.HelmInstallOrUpgradeFailed,
          "this build of cluster-svc lacks "
              + resource
              + "; build it on this OS and architecture (for Linux on Arm, with -Phelm-arm64)");
    }
    return found;
  }

  /** The jar or folder that has a resource. */
  private static String findJar(String resource) {
    String url = find(resource).toString();
    return Path.of(
            URI.create(
                url.substring(0, url.length() - resource.length())
                    .replaceFirst("^jar:(.*)!/.*$", "$1")))
        .toString();
  }

  private int supervise(Process helm, Duration longest) throws InterruptedException {
    long start = System.nanoTime();
    try {
      while (!helm.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        require(
            readKibibytes(helm) >> 10 <= mebibytes,
            mebibytes + " MiB of memory (capi.addons.helm-mebibytes)");
        require(
            helm.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(processorTime) <= 0,
            processorTime.toSeconds() + " s of CPU time (capi.addons.helm-processor-time)");
        require(
            System.nanoTime() - start <= longest.toNanos(),
            longest.toSeconds() + " s (spec.options.timeout)");
      }
      return helm.exitValue();
    } finally {
      helm.destroyForcibly().waitFor();
    }
  }

  private static long readKibibytes(Process helm) {
    String id = Long.toString(helm.pid());
    try (InputStream in =
        LINUX
            ? Files.newInputStream(Path.of("/proc", id, "status"))
            : new ProcessBuilder("/bin/ps", "-o", "rss=", "-p", id).start().getInputStream()) {
      String status = new String(in.readAllBytes(), UTF_8);
      return Stream.of(OWN_MEMORY, ALL_MEMORY)
          .flatMap(line -> line.matcher(status).results())
          .mapToLong(found -> Long.parseLong(found.group(1)))
          .findFirst()
          .orElse(0);
    } catch (IOException _) {
      return 0;
    }
  }

  private static void require(boolean within, String limit) {
    if (!within) {
      throw ChartFailure.of(
          AddonReason.HelmLimitExceeded,
          "Helm exceeded its limit of "
              + limit
              + "; correct the chart or its values, or raise the limit");
    }
  }
}

package io.clusterapi.clusterctl.support;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.model.redaction.TextRedaction;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The states of an installation's systemd units, and the logs of its services. The logs of Kafka
 * and PostgreSQL stay out, since they may quote stored values.
 */
record JournalFiles(Gaps gaps, BundleArchive archive) {
  private static final Pattern SERVICE =
      Pattern.compile("Id=capi-(gateway|[a-z]+-svc|provider-[a-z]+)\\.service");
  private static final int LOG_LINES = 2_000;
  private static final int LINE_LENGTH = 2_000;

  /**
   * Adds nothing unless the API is that of this server's installation, and the caller manages it.
   */
  void gather(URI server) {
    if (!Files.isReadable(Kubeconfig.INSTALLED)
        || !Kubeconfig.read(Kubeconfig.INSTALLED, Optional.empty()).server().equals(server)) {
      return;
    }
    List<String> units =
        gaps.read(
                "units.txt",
                () ->
                    run(
                        "systemctl",
                        "show",
                        "--all",
                        "--property=Id,ActiveState,SubState,Result,NRestarts,ExecMainStartTimestamp,MemoryCurrent",
                        "capi-*.service"))
            .orElse(List.of());
    archive.addLines(units, "units.txt");
    units.stream()
        .map(SERVICE::matcher)
        .filter(Matcher::matches)
        .forEach(unit -> addLog(unit.group(1)));
  }

  private void addLog(String service) {
    gaps.read(
            "logs/" + service + ".txt",
            () ->
                run(
                    "journalctl",
                    "--quiet",
                    "--output=cat",
                    "--lines=" + LOG_LINES,
                    "--unit=capi-" + service))
        .map(TextRedaction::withoutPemBlocks)
        .ifPresent(lines -> archive.addLines(lines, "logs", service + ".txt"));
  }

  private static List<String> run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      List<String> lines =
          process
              .inputReader(StandardCharsets.UTF_8)
              .lines()
              .map(line ->
                  line.length() > LINE_LENGTH
                      ? "(a line of " + line.length() + " characters)"
                      : line)
              .toList();
      int exitCode = process.onExit().join().exitValue();
      if (exitCode != 0) {
        throw new Failure(command[0] + " failed with exit code " + exitCode, "");
      }
      return lines;
    } catch (IOException e) {
      throw new Failure(PlainWords.of(e), "");
    }
  }
}

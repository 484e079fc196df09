package io.clusterapi.provider.boot;

import io.clusterapi.model.redaction.TextRedaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a serial console or cloud-init's output, and finds the step that failed. Pure. The work and
 * the result are bounded, since programs on the host can print anything.
 */
public final class BootLog {
  /** Only this many characters at the end of a log are read. */
  public static final int READ = 256 * 1024;

  private static final int LINES = 6;
  private static final int LONGEST_READ_LINE = 2000;
  private static final int LONGEST_SHOWN_LINE = 300;

  private static final Pattern CONTROL =
      Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{Cc}&&[^\\t]]");

  /** On a console, cloud-init's lines are among those of the kernel and of systemd. */
  private static final Pattern CONSOLE_PREFIX = Pattern.compile("cloud-init\\[\\d+]: ?");

  private static final Pattern TIME = Pattern.compile("^\\[\\d{4}-\\d\\d-\\d\\d [\\d:]{8}] ");
  private static final Pattern KUBEADM_PHASE =
      Pattern.compile("^(?:error: )?error execution phase ([a-z0-9/-]{1,60})");
  private static final String KUBEADM_END = "To see the stack trace of this error";
  private static final Pattern NO_KUBEADM = Pattern.compile("\\bkubeadm: (?:command )?not found");
  private static final Pattern MODULE =
      Pattern.compile(
          "\\[WARNING]: (?:Failed to run (?:bootcmd )?module ([\\w-]{1,40})|Running module ([\\w-]{1,40}) .*failed)");
  private static final Pattern UNREADABLE =
      Pattern.compile("\\[WARNING]: Failed loading yaml blob");
  private static final String JINJA = "[WARNING]: Ignoring jinja template for";
  private static final Pattern BOOTHOOK =
      Pattern.compile("\\[WARNING]: Boothooks script .*execution error");

  /** The AWS provider's boothook prints these lines. A secret that it leaves does no harm. */
  private static final Pattern DOWNLOAD =
      Pattern.compile("^bootstrap data: (?!secret \\d+ is left)");

  private BootLog() {}

  /**
   * The failure that the log shows; empty if the boot succeeded or has not ended. A failure of
   * kubeadm comes first, since it explains why the Node is missing.
   */
  public static Optional<BootFailure> failure(String log) {
    List<String> lines = lines(log);
    return kubeadmFailure(lines)
        .or(() -> lostBootstrapData(lines))
        .or(() -> cloudInitFailure(lines));
  }

  /** The last lines without secrets, for a failure that is known from another source. */
  public static List<String> lastLines(String log) {
    List<String> lines = lines(log);
    return shown(lines, lines.size());
  }

  /** The step for which a module of cloud-init stands; older versions write hyphens. */
  public static String stepOfModule(String module) {
    String name = module.replace('-', '_');
    return name.equals("scripts_user")
        ? "A command of cloud-init's runcmd"
        : "cloud-init's module " + name;
  }

  private static Optional<BootFailure> kubeadmFailure(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher phase = KUBEADM_PHASE.matcher(line);
      if (phase.find()) {
        // The causes follow this line, one in each line.
        int end = i + 1;
        while (end < Math.min(lines.size(), i + LINES) && !endsKubeadm(lines.get(end))) {
          end++;
        }
        return Optional.of(new BootFailure("kubeadm's phase " + phase.group(1), shown(lines, end)));
      }
      if (line.startsWith(KUBEADM_END)) {
        return Optional.of(new BootFailure("kubeadm", shown(lines, i)));
      }
      if (NO_KUBEADM.matcher(line).find()) {
        return Optional.of(new BootFailure("The start of kubeadm", shown(lines, i + 1)));
      }
    }
    return Optional.empty();
  }

  private static boolean endsKubeadm(String line) {
    return line.startsWith(KUBEADM_END) || MODULE.matcher(line).find();
  }

  /**
   * cloud-init only warns in these cases. If kubeadm has started, the data has arrived after all.
   */
  private static Optional<BootFailure> lostBootstrapData(List<String> lines) {
    if (lines.stream().anyMatch(line -> line.startsWith("[preflight]"))) {
      return Optional.empty();
    }
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.contains(JINJA)) {
        // The warning may quote the user data.
        return Optional.of(
            new BootFailure(
                "cloud-init's rendering of the Jinja template in the user data", List.of()));
      }
      if (UNREADABLE.matcher(line).find()) {
        // That failure came first, and the next lines quote the user data.
        break;
      }
      if (DOWNLOAD.matcher(line).find()) {
        return Optional.of(
            new BootFailure("The download of the bootstrap data", shown(lines, i + 1)));
      }
      if (BOOTHOOK.matcher(line).find()) {
        return Optional.of(new BootFailure("A boothook of cloud-init", shown(lines, i + 1)));
      }
    }
    return Optional.empty();
  }

  private static Optional<BootFailure> cloudInitFailure(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      if (UNREADABLE.matcher(lines.get(i)).find()) {
        // The next lines quote the user data, which holds the cluster's keys.
        return Optional.of(new BootFailure("cloud-init's reading of the user data", List.of()));
      }
      Matcher module = MODULE.matcher(lines.get(i));
      if (module.find()) {
        String name = module.group(1) == null ? module.group(2) : module.group(1);
        return Optional.of(new BootFailure(stepOfModule(name), shown(lines, i + 1)));
      }
    }
    return Optional.empty();
  }

  /** The lines that cloud-init and its commands printed, without prefixes and PEM blocks. */
  private static List<String> lines(String log) {
    List<String> all =
        log.substring(Math.max(0, log.length() - READ))
            .lines()
            // The first line may begin in the middle of a secret, which no rule would recognize.
            .skip(log.length() > READ ? 1 : 0)
            .map(line -> CONTROL.matcher(cutAtWord(line)).replaceAll(""))
            .toList();
    boolean console = all.stream().anyMatch(line -> CONSOLE_PREFIX.matcher(line).find());
    List<String> lines = new ArrayList<>();
    for (String line : all) {
      Matcher prefix = CONSOLE_PREFIX.matcher(line);
      String text = !console ? line : prefix.find() ? line.substring(prefix.end()) : "";
      text = TIME.matcher(text).replaceFirst("").strip();
      if (!text.isEmpty()) {
        lines.add(text);
      }
    }
    return TextRedaction.withoutPemBlocks(lines);
  }

  private static String cutAtWord(String line) {
    return line.length() <= LONGEST_READ_LINE
        ? line
        : line.substring(0, Math.max(0, line.lastIndexOf(' ', LONGEST_READ_LINE)));
  }

  private static List<String> shown(List<String> lines, int end) {
    List<String> shown = new ArrayList<>();
    for (int i = Math.max(0, end - LINES); i < end; i++) {
      String line = TextRedaction.redactOutput(lines.get(i));
      int cut =
          line.length() > LONGEST_SHOWN_LINE
                  && Character.isLowSurrogate(line.charAt(LONGEST_SHOWN_LINE))
              ? LONGEST_SHOWN_LINE - 1
              : LONGEST_SHOWN_LINE;
      shown.add(line.length() <= cut ? line : line.substring(0, cut) + "...");
    }
    return shown;
  }
}

package io.clusterapi.clusterctl.command.move;

import static io.clusterapi.archive.ArchiveCipher.SHORTEST_PASSPHRASE;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.text.TextFiles;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options of the commands that copy what the services store: move, backup and restore. */
final class ArchiveOptions {
  private static final String PASSPHRASE = "CLUSTERCTL_PASSPHRASE";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description =
          "File that contains the backup's passphrase. Default: the environment variable "
              + PASSPHRASE
              + ".")
  private String passphraseFile;

  private Duration stepTimeout = Duration.ofSeconds(300);

  @Option(
      names = "--step-timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description = "How long each step waits for a service. Default: 300 seconds.")
  void setStepTimeout(int seconds) {
    if (seconds < 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--step-timeout is " + seconds + "; it must be at least 1 second");
    }
    stepTimeout = Duration.ofSeconds(seconds);
  }

  Duration stepTimeout() {
    return stepTimeout;
  }

  String newPassphrase(Terminal terminal) {
    return passphrase(terminal, TextFiles::decode);
  }

  /** Releases up to 0.8 also encrypted backups with a passphrase that has NUL characters. */
  String existingPassphrase(Terminal terminal) {
    return passphrase(terminal, TextFiles::decodeKeepingNul);
  }

  private String passphrase(Terminal terminal, InputText.Decoder decoder) {
    String passphrase =
        passphraseFile == null
            ? terminal.environment().getOrDefault(PASSPHRASE, "")
            : InputText.read(
                    "--passphrase-file",
                    terminal.workingDirectory(),
                    passphraseFile,
                    terminal.in(),
                    decoder)
                .lines()
                .findFirst()
                .orElse("");
    if (passphrase.length() < SHORTEST_PASSPHRASE) {
      throw new Failure(
          "A backup needs a passphrase of at least %d characters.".formatted(SHORTEST_PASSPHRASE),
          "Set " + PASSPHRASE + ", or specify a file with --passphrase-file.");
    }
    if (passphrase.indexOf('\uFFFD') >= 0) {
      throw new Failure(
          PASSPHRASE + " contains characters that cannot be decoded in the current locale.",
          "Specify a file with --passphrase-file.");
    }
    return passphrase;
  }
}

package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.template.TemplateError;
import io.clusterapi.embedded.StartException;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.LocalSettings.InvalidSetting;
import io.clusterapi.local.StateFolder;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Prints failures as sentences for users, and writes stack traces to a file. */
final class PlainErrors implements IExecutionExceptionHandler {
  private final Capi capi;

  PlainErrors(Capi capi) {
    this.capi = capi;
  }

  @Override
  public int handleExecutionException(
      Exception failure, CommandLine commandLine, ParseResult parsed) {
    PrintWriter err = commandLine.getErr();
    if (failure instanceof Failure known) {
      err.println("error: " + known.text());
    } else if (failure instanceof StartException
        || failure instanceof InvalidSetting
        || failure instanceof WrongSetting
        || failure instanceof TemplateError
        || failure instanceof ManifestInvalid) {
      err.println("error: " + failure.getMessage());
    } else {
      err.println("error: " + unexpected(failure));
    }
    err.flush();
    return 1;
  }

  private String unexpected(Exception failure) {
    String what =
        failure.getMessage() == null
            ? PlainWords.known(failure).orElse("This is a bug in the product.")
            : PlainWords.withoutClasses(failure.getMessage()) + PlainWords.inBrackets(failure);
    // A full disk or a missing permission is no bug.
    if (failure instanceof UncheckedIOException && PlainWords.known(failure).isPresent()) {
      return what;
    }
    Path file = StateFolder.standard(capi.project()).resolve("logs/capi.log");
    try {
      Files.createDirectories(file.getParent());
      try (PrintWriter trace = new PrintWriter(Files.newBufferedWriter(file))) {
        failure.printStackTrace(trace);
      }
      return "%s%nThis is an unexpected error; the details are in %s.".formatted(what, file);
    } catch (IOException _) {
      return what;
    }
  }
}

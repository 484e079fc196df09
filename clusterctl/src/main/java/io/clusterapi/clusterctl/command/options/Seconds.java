package io.clusterapi.clusterctl.command.options;

import io.clusterapi.model.conversion.Durations;
import picocli.CommandLine;

/** Reads an option's duration, such as {@code 30m} or {@code 1d}. A bare number counts seconds. */
public final class Seconds implements CommandLine.ITypeConverter<Integer> {
  @Override
  public Integer convert(String text) {
    return Durations.parse(text.matches("[+-]?\\d+") ? text + "s" : text)
        .orElseThrow(() ->
            new CommandLine.TypeConversionException(
                "'" + text + "' is not a valid duration; use a value such as 90s, 30m or 1d"));
  }
}

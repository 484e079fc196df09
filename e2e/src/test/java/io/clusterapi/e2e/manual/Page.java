package io.clusterapi.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of {@code docs/guide}, as the steps under each of its headings. */
public final class Page {
  private static final Pattern NUMBER = Pattern.compile("(\\d+)\\. .*");
  private static final Pattern EXIT_CODE = Pattern.compile("ends? with exit code (\\d+)");

  private static final class Draft {
    String heading;
    String place;
    int number;
    int exitCode;
    final List<String> commands = new ArrayList<>();
    final List<String> shown = new ArrayList<>();

    Step toStep() {
      return new Step(place, number, commands, shown, exitCode);
    }
  }

  private final String name;
  private final List<Draft> drafts = new ArrayList<>();

  Page(String name, List<String> lines) {
    this.name = name;
    String heading = "";
    String block = null;
    Draft step = null;
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      Matcher number = NUMBER.matcher(line);
      if (line.strip().startsWith("```")) {
        block = block == null ? line.strip().substring(3) : null;
        if (line.equals("```sh")) {
          step = begin(heading, at, 0);
        }
      } else if ("sh".equals(block)) {
        step.commands.add(line.strip());
      } else if ("text".equals(block)) {
        step.shown.add(line.strip());
      } else if (block == null && line.startsWith("#")) {
        heading = line.replaceFirst("#+ ", "");
      } else if (block == null && number.matches()) {
        step = begin(heading, at, Integer.parseInt(number.group(1)));
        Matcher code = EXIT_CODE.matcher(line);
        step.exitCode = code.find() ? Integer.parseInt(code.group(1)) : 0;
      }
    }
  }

  private Draft begin(String heading, int line, int number) {
    Draft step = new Draft();
    step.heading = heading;
    step.place = name + ":" + (line + 1);
    step.number = number;
    drafts.add(step);
    return step;
  }

  public static Page read(String name) {
    return read(Settings.root().resolve("docs/guide/" + name));
  }

  static Page read(Path file) {
    try {
      return new Page(file.getFileName().toString(), Files.readAllLines(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public List<Step> steps() {
    return drafts.stream().map(Draft::toStep).toList();
  }

  public List<Step> steps(String heading) {
    List<Step> steps =
        drafts.stream().filter(step -> step.heading.equals(heading)).map(Draft::toStep).toList();
    assertThat(steps).as("the steps of %s under \"%s\"", name, heading).isNotEmpty();
    return steps;
  }
}

package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Metrics by their names in Prometheus. It reads the sources, since a running service registers
 * many metrics only with their first value.
 */
final class MetricSurface {
  private static final Pattern METER =
      Pattern.compile(
          "(\\w+\\.builder|counter|gauge|timer|new Series)\\(\\s*\"(capi\\.[a-z0-9.]+)\""
              + "(?=((?:\"[^\"]*+\"|[^;\"]++)*+))");
  private static final Pattern UNIT = Pattern.compile("\\.baseUnit\\(\"(\\w+)\"");
  private static final Pattern TAGS = Pattern.compile("(?:\\.tags?|Tags\\.of|tags\\.and)\\([^;]*");
  private static final Pattern LABEL = Pattern.compile("\"([a-z_]+)\",");

  private MetricSurface() {}

  static ObjectNode read(Map<Path, String> sources) {
    ObjectNode metrics = JsonNodeFactory.instance.objectNode();
    sources.forEach((file, text) -> {
      String owner = file.getName(file.startsWith("services") ? 1 : 0).toString();
      for (MatchResult meter : METER.matcher(text).results().toList()) {
        ObjectNode metric = metrics.withObjectProperty(owner).withObjectProperty(name(meter));
        // A meter that gets its labels in another statement has all those of its file.
        boolean complete =
            meter.group(1).equals("counter")
                || (meter.group(3).contains(".register(") && !meter.group(1).startsWith("Multi"));
        TAGS.matcher(complete ? meter.group(3) : text)
            .results()
            .flatMap(tags -> LABEL.matcher(tags.group()).results())
            .map(label -> label.group(1))
            .distinct()
            .forEach(label -> metric.withArrayProperty("labels").add(label));
      }
    });
    return metrics;
  }

  private static String name(MatchResult meter) {
    String type = meter.group(1).toLowerCase(Locale.ROOT);
    Matcher unit = UNIT.matcher(meter.group(3));
    return meter.group(2).replace('.', '_')
        + (unit.find() ? "_" + unit.group(1) : "")
        + (type.contains("timer") ? "_seconds" : "")
        + (type.contains("counter") ? "_total" : "");
  }
}

package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.template.EnvFile;
import io.clusterapi.clusterctl.template.TemplateError;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** The operator's environment variables for the services: cloud credentials and proxies. */
public record EnvironmentFile(Map<String, String> variables) {
  static final String TEMPLATE =
      """
      # Environment variables of the services, as KEY=VALUE. Apply changes with: sudo capi install
      #AWS_ACCESS_KEY_ID=
      #AWS_SECRET_ACCESS_KEY=
      #HTTPS_PROXY=http://proxy.example.com:3128
      #NO_PROXY=.example.com
      """;

  /** A missing file has no variables. */
  public static EnvironmentFile read(Path file) {
    return parse(file, SettingsFile.read(file).text());
  }

  /**
   * @param file names the text in messages
   */
  public static EnvironmentFile parse(Path file, String text) {
    try {
      return new EnvironmentFile(EnvFile.parse(text));
    } catch (TemplateError e) {
      throw new Failure("%s, %s.".formatted(file, e.getMessage()), "Correct that line.");
    }
  }

  /** The text for systemd. {@link #read} takes it too, if no value has a line break. */
  public String render() {
    return variables.entrySet().stream()
        .map(each ->
            "%s=\"%s\"\n"
                .formatted(each.getKey(), each.getValue().replaceAll("[\"\\\\$`]", "\\\\$0")))
        .collect(Collectors.joining());
  }

  /** Leaves out the values. */
  @Override
  public String toString() {
    return variables.keySet().toString();
  }
}

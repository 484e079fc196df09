package io.clusterapi.model.ignition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/** A Container Linux Config, translated to the fields of Ignition 2.3. */
public final class Translation {
  private static final Limits LIMITS = new Limits(32_768, 16, 10_000, 1_000);
  private static final int MOST_FINDINGS = 10;

  /** Aliases can repeat a long text. No cloud takes that much user data. */
  private static final int MOST_CHARACTERS = 256 * 1024;

  private static final String UNIT =
      "[^/]+\\.(service|socket|device|mount|automount|swap|target|path|timer|snapshot|slice|scope)";

  private final boolean version3;
  private final ObjectNode config = JsonNodeFactory.instance.objectNode();
  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private Translation(boolean version3) {
    this.version3 = version3;
  }

  /**
   * Translates the text. Never throws: see {@link #errors}.
   *
   * @param strict whether warnings count as errors
   * @param version3 whether to refuse the fields that {@link Ignition3} cannot express
   */
  public static Translation of(String text, boolean strict, boolean version3) {
    Translation translation = new Translation(version3);
    translation
        .parse(text)
        .ifPresent(root ->
            Section.read(root, "", found -> translation.add(found, strict), translation::root));
    return translation;
  }

  /** The result, without a version. Only meaningful without errors. */
  public ObjectNode config() {
    return config;
  }

  /** The first errors, each with its line. */
  public List<String> errors() {
    return List.copyOf(errors);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  private void add(Finding finding, boolean strict) {
    List<String> list = finding.fatal() || strict ? errors : warnings;
    String message =
        finding.fatal() || !strict ? finding.message() : finding.message() + " (strict is set)";
    if (list.size() < MOST_FINDINGS && !list.contains(message)) {
      list.add(message);
    }
  }

  /** The reader of manifests checks the syntax and the limits; the nodes keep their lines. */
  private Optional<Node> parse(String text) {
    try {
      if (characters(Manifests.value(text, LIMITS)) > MOST_CHARACTERS) {
        errors.add(
            "the configuration is larger than 256 KiB with its YAML aliases expanded: fetch large"
                + " files with remote.url");
        return Optional.empty();
      }
    } catch (ManifestInvalid e) {
      errors.add(e.withoutInput().replaceFirst("^document 1(, |: )", ""));
      return Optional.empty();
    }
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(LIMITS.maxAliasNodes());
    for (Node root : new Yaml(options).composeAll(new StringReader(text))) {
      if (!Tag.NULL.equals(root.getTag())) {
        return Optional.of(root);
      }
    }
    return Optional.empty();
  }

  private static long characters(JsonNode value) {
    return value.asText().length() + value.valueStream().mapToLong(Translation::characters).sum();
  }

  private void root(Section root) {
    root.within("ignition", ignition -> ignition(ignition, config.putObject("ignition")));
    root.within(
        "storage",
        storage ->
            new StorageTranslation(version3).translate(storage, config.putObject("storage")));
    root.within(
        "systemd", systemd -> systemd.copyEach("units", config.putObject("systemd"), this::unit));
    root.within(
        "networkd",
        networkd -> networkd.copyEach("units", config.putObject("networkd"), this::networkUnit));
    root.within("passwd", passwd -> passwd(passwd, config.putObject("passwd")));
    root.within("docker", this::docker);
    updates(root);
    for (String service : List.of("etcd", "flannel")) {
      root.refuseIfSet(service, "is not supported: declare the service as a unit in systemd.units");
    }
    for (String butane : List.of("variant", "version")) {
      if (root.has(butane)) {
        root.warn(
            butane, "is a Butane field and has no effect: use the Container Linux Config format");
      }
    }
  }

  private void ignition(Section ignition, ObjectNode target) {
    ignition.within(
        "config",
        others -> {
          ObjectNode copy = target.putObject("config");
          others.copyEach("append", copy, this::source);
          others.within("replace", replace -> source(replace, copy.putObject("replace")));
        });
    ignition.within(
        "timeouts",
        timeouts ->
            timeouts.copyNumbers(
                target.putObject("timeouts"), "http_response_headers", "http_total"));
    ignition.within(
        "security",
        security ->
            security.within(
                "tls",
                tls ->
                    tls.copyEach(
                        "certificate_authorities",
                        target.putObject("security").putObject("tls"),
                        this::source)));
  }

  private void source(Section source, ObjectNode target) {
    Sources.copy(source, "source", target, version3);
  }

  private void unit(Section unit, ObjectNode target) {
    target.put(
        "name",
        unit.required(
            "name",
            name -> name.matches(UNIT),
            "must end in the type of a unit, such as .service"));
    if (unit.flag("enable").orElse(false)) {
      unit.warn("enable", "is deprecated: use enabled");
      target.put("enabled", true);
    }
    unit.copyFlags(target, "enabled", "mask");
    unitText(unit, target);
  }

  private void networkUnit(Section unit, ObjectNode target) {
    target.put(
        "name",
        unit.required(
            "name",
            name -> name.matches("[^/]+\\.(link|netdev|network)"),
            "must end in .link, .netdev or .network"));
    unitText(unit, target);
  }

  private static void unitText(Section unit, ObjectNode target) {
    unit.copyTexts(target, "contents");
    unit.copyEach(
        "dropins",
        target,
        (dropin, copy) -> {
          copy.put(
              "name",
              dropin.required("name", name -> name.matches("[^/]+\\.conf"), "must end in .conf"));
          dropin.copyTexts(copy, "contents");
        });
  }

  private static void passwd(Section passwd, ObjectNode target) {
    passwd.copyEach(
        "users",
        target,
        (user, copy) -> {
          copy.put("name", user.requiredName("name"));
          user.copyTexts(copy, "password_hash", "gecos", "home_dir", "primary_group", "shell");
          user.copyLists(copy, "ssh_authorized_keys", "groups");
          user.copyNumbers(copy, "uid");
          user.copyFlags(copy, "no_create_home", "no_user_group", "no_log_init", "system");
          user.refuseIfSet(
              "create",
              "is not supported: move the fields under create directly into the user's entry");
        });
    passwd.copyEach(
        "groups",
        target,
        (group, copy) -> {
          copy.put("name", group.requiredName("name"));
          group.copyTexts(copy, "password_hash");
          group.copyNumbers(copy, "gid");
          group.copyFlags(copy, "system");
        });
  }

  private void docker(Section docker) {
    String flags = String.join(" ", docker.texts("flags"));
    config
        .withObjectProperty("systemd")
        .withArrayProperty("units")
        .addObject()
        .put("name", "docker.service")
        .put("enabled", true)
        .putArray("dropins")
        .addObject()
        .put("name", "20-clct-docker.conf")
        .put("contents", "[Service]\nEnvironment=\"DOCKER_OPTS=" + flags + "\"\n");
  }

  /** The sections update and locksmith share one file of settings. */
  private void updates(Section root) {
    StringBuilder settings = new StringBuilder();
    root.within(
        "update",
        update -> {
          update
              .text("group")
              .ifPresent(
                  group -> settings.append("GROUP=" + group.toLowerCase(Locale.ROOT) + "\n"));
          Stream.of(
                  "server",
                  "pcr_policy_server",
                  "download_user",
                  "download_password",
                  "machine_alias")
              .forEach(key ->
                  update
                      .text(key)
                      .ifPresent(value ->
                          settings.append(key.toUpperCase(Locale.ROOT) + "=" + value + "\n")));
        });
    root.within("locksmith", locksmith -> locksmith(locksmith, settings));
    if (!settings.isEmpty()) {
      config
          .withObjectProperty("storage")
          .withArrayProperty("files")
          .addObject()
          .put("filesystem", "root")
          .put("path", "/etc/coreos/update.conf")
          .put("mode", 0644)
          .putObject("contents")
          .put("source", DataUrls.of(settings.toString()));
    }
  }

  private static void locksmith(Section locksmith, StringBuilder settings) {
    if (locksmith.has("window_start") != locksmith.has("window_length")) {
      locksmith.refuse("", "needs both window_start and window_length, or neither");
    }
    quote(
        settings,
        "REBOOT_STRATEGY",
        locksmith.text(
            "reboot_strategy",
            strategy -> strategy.matches("(?i)reboot|etcd-lock|off"),
            "must be reboot, etcd-lock or off"));
    quote(settings, "LOCKSMITHD_REBOOT_WINDOW_START", locksmith.text("window_start"));
    quote(settings, "LOCKSMITHD_REBOOT_WINDOW_LENGTH", locksmith.text("window_length"));
    quote(settings, "LOCKSMITHD_GROUP", locksmith.text("group"));
    quote(settings, "LOCKSMITHD_ENDPOINT", locksmith.text("etcd_endpoints"));
    quote(settings, "LOCKSMITHD_ETCD_CAFILE", locksmith.text("etcd_cafile"));
    quote(settings, "LOCKSMITHD_ETCD_CERTFILE", locksmith.text("etcd_certfile"));
    quote(settings, "LOCKSMITHD_ETCD_KEYFILE", locksmith.text("etcd_keyfile"));
  }

  private static void quote(StringBuilder settings, String name, Optional<String> value) {
    value.ifPresent(text -> settings.append(name + "=\"" + text + "\"\n"));
  }
}

package io.clusterapi.clusterctl.command.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.certificates.Fingerprint;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.login.KubeconfigFile;
import io.clusterapi.clusterctl.login.LoginApi;
import io.clusterapi.clusterctl.login.LoginFlows;
import io.clusterapi.clusterctl.login.SavedLogin;
import io.clusterapi.clusterctl.login.ServerTrust;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code login}. */
@Command(
    name = "login",
    description = {
      "Signs in to a management plane through its OIDC issuer.",
      "Adds a context to your kubeconfig, and makes it the current one."
          + " The session is renewed automatically for as long as the issuer allows it."
    },
    footer = {
      "",
      "Example:",
      "  clusterctl login https://capi.example.com",
      "  clusterctl get access demo --use"
    })
public final class Login implements Runnable {
  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "URL", description = "URL of the management plane.")
  private String url;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig to change. Default: $KUBECONFIG, ~/.kube/config.")
  private Path kubeconfig;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "Namespace of the context. Default: one in which you can list clusters.")
  private String namespace;

  @Option(
      names = "--no-browser",
      description =
          "Prints a sign-in URL to open on another device. This is the default if the computer has no display.")
  private boolean noBrowser;

  @Option(
      names = "--reauthenticate",
      description =
          "Makes the OIDC issuer ask for your credentials, even if your browser already has a"
              + " session with the issuer.")
  private boolean reauthenticate;

  @Option(
      names = "--callback-port",
      paramLabel = "PORT",
      description =
          "Port in the redirect URI http://127.0.0.1:PORT/callback. Default: a free port.")
  private int callbackPort;

  @Option(
      names = "--certificate-authority",
      paramLabel = "FILE",
      description = "PEM file with the CA of the management plane's certificate.")
  private Path authorityFile;

  @Option(
      names = "--ca-fingerprint",
      paramLabel = "SHA256",
      description =
          "Expected fingerprint of the management plane's CA certificate."
              + " A CA with this fingerprint is accepted even if this computer does not trust it.")
  private String fingerprint;

  Login(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    URI server = parseUrl(url);
    checkOptions();
    KubeconfigFile file =
        KubeconfigFile.choose(Optional.ofNullable(kubeconfig), terminal.environment());
    SavedLogin saved = SavedLogin.of(file, server, KubeconfigFile.home(terminal.environment()));
    file.checkReplaceable(saved.context());

    Optional<String> authority = chooseAuthority(server, saved);
    LoginApi api = LoginApi.trusting(server, authority);
    LoginFlows flows =
        new LoginFlows(api, callbackPort, reauthenticate, terminal.out()::println, terminal::ask);
    JsonNode session =
        findBrowser()
            .map(program -> flows.withBrowser(address -> open(program, address)))
            .orElseGet(flows::withoutBrowser);

    Optional<String> earlier = saved.token();
    saved.save(server, authority, chooseNamespace(session, saved), session.path("token").asText());
    report(session, saved);
    try {
      earlier.ifPresent(api::end);
    } catch (Failure failure) {
      terminal.warn(
          "Your earlier session could not be ended, and stays valid until it expires. "
              + failure.getMessage());
    }
  }

  /** Also takes an address that was copied from the web UI. */
  static URI parseUrl(String text) {
    String full = text.contains("://") ? text : "https://" + text;
    String origin = full.replaceFirst("(:443)?(/(#.*)?)?$", "");
    try {
      URI server = URI.create(origin);
      if (origin.matches("https://[^/?#@]+")
          && server.getHost() != null
          && server.getPort() <= 65_535) {
        return server;
      }
    } catch (IllegalArgumentException _) {
      throw refuseUrl();
    }
    throw refuseUrl();
  }

  /** The message does not quote the address, which may hold a password. */
  private static Failure refuseUrl() {
    return new Failure(
        "The URL is not of the form https://HOST or https://HOST:PORT.",
        "Use the address of the web UI, without a path.");
  }

  private void checkOptions() {
    if (callbackPort < 0 || callbackPort > 65_535) {
      throw new Failure(
          "--callback-port is " + callbackPort + ", which is not a valid port.",
          "Specify 1 to 65535.");
    }
    if (authorityFile != null && fingerprint != null) {
      throw new Failure(
          "--certificate-authority cannot be combined with --ca-fingerprint.", "Omit one of them.");
    }
    if (fingerprint != null && Fingerprint.parse(fingerprint).isEmpty()) {
      throw new Failure(
          "--ca-fingerprint is " + fingerprint + ", which is not a valid fingerprint.",
          "Specify sha256: and 64 hexadecimal digits, as the web UI shows them.");
    }
    if (reauthenticate && findBrowser().isEmpty()) {
      throw new Failure(
          "--reauthenticate needs a browser on this computer.",
          "To be asked for your credentials again, omit --reauthenticate, and open the printed"
              + " sign-in URL in a private browser window.");
    }
  }

  private Optional<String> chooseAuthority(URI server, SavedLogin saved) {
    if (authorityFile != null) {
      Optional<String> given = Optional.of(readAuthority());
      ServerTrust.check(server, given);
      return given;
    }
    Predicate<String> consent = question -> terminal.ask(question).matches("(?i)y(es)?");
    return new ServerTrust(
            server,
            saved.authority(),
            Optional.ofNullable(fingerprint).flatMap(Fingerprint::parse),
            Optional.of(consent).filter(_ -> terminal.interactive()))
        .establish();
  }

  private String readAuthority() {
    try {
      Path file = terminal.workingDirectory().resolve(authorityFile);
      return Pem.certificates(TextFiles.read(file)).stream()
          .map(Pem::encode)
          .collect(Collectors.joining());
    } catch (CharConversionException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(authorityFile, e.getMessage()),
          "Specify a PEM file with --certificate-authority.");
    } catch (IOException | PemException _) {
      throw new Failure(
          "No certificate can be read from " + authorityFile + ".",
          "Specify a PEM file with --certificate-authority.");
    }
  }

  private Optional<String> findBrowser() {
    Map<String, String> environment = terminal.environment();
    Predicate<String> isSet = name -> !environment.getOrDefault(name, "").isBlank();
    if (noBrowser) {
      return Optional.empty();
    }
    if (isSet.test("BROWSER")) {
      return Optional.of(environment.get("BROWSER"));
    }
    if (System.getProperty("os.name").startsWith("Mac")) {
      return Optional.of("open").filter(_ -> !isSet.test("SSH_CONNECTION"));
    }
    return Optional.of("xdg-open")
        .filter(_ -> isSet.test("DISPLAY") || isSet.test("WAYLAND_DISPLAY"));
  }

  private void open(String program, String address) {
    try {
      new ProcessBuilder(program, address)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      terminal.warn(program + " cannot be started. Open the address yourself.");
    }
  }

  private String chooseNamespace(JsonNode session, SavedLogin saved) {
    List<String> visible = session.path("namespaces").valueStream().map(JsonNode::asText).toList();
    return Optional.ofNullable(namespace)
        .or(() -> saved.namespace().filter(last -> visible.isEmpty() || visible.contains(last)))
        .or(() -> visible.stream().findFirst())
        .orElse("default");
  }

  private void report(JsonNode session, SavedLogin saved) {
    terminal.out().println("You are logged in as " + UserSessions.nameOf(session) + ".");
    terminal
        .out()
        .printf(
            "The current context of %s is %s, with the namespace %s.%n",
            saved.kubeconfig().path(), saved.context(), saved.namespace().orElseThrow());
    if (!session.path("renews").asBoolean()) {
      terminal.warn(
          "The OIDC issuer returned no refresh token, so the session cannot be renewed. It expires at %s."
              .formatted(session.path("expires").asText()));
    }
    if (!session.path("allNamespaces").asBoolean() && session.path("namespaces").isEmpty()) {
      terminal.warn("You cannot list clusters in any namespace. Ask an administrator for a role.");
    }
  }
}

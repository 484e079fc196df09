package io.clusterapi.clusterctl.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.login.LoginApi.Answer;
import io.clusterapi.model.Mapper;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The user's side of the OAuth flows. The gateway talks to the issuer, and each flow returns the
 * gateway's description of the new session, with its token.
 *
 * @param port the port in the redirect URI; 0 for any
 * @param prompt whether the issuer must ask for credentials, although it knows the browser
 * @param say prints a line for the user
 * @param ask returns the user's answer to a question
 */
public record LoginFlows(
    LoginApi api, int port, boolean prompt, Consumer<String> say, UnaryOperator<String> ask) {
  private static final int NO_DEVICE_FLOW = 409;
  private static final int PENDING = 202;
  private static final int SLOW_DOWN_SECONDS = 5;
  private static final int MAX_DEVICE_SECONDS = 1_800;

  /**
   * @param browser opens an address
   */
  public JsonNode withBrowser(Consumer<String> browser) {
    try (CallbackListener listener = new CallbackListener(port)) {
      JsonNode flow = startCodeFlow(listener.port());
      listener.expect(flow.path("state").asText());
      say.accept("Sign in with your browser. If it does not open, go to this address:");
      say.accept("  " + addressOf(flow));
      browser.accept(addressOf(flow));
      return finishCodeFlow(flow, listener.port(), listener.await());
    }
  }

  /** Uses the device flow. If the issuer has none, the user brings the code back by hand. */
  public JsonNode withoutBrowser() {
    Answer started = api.post("start", newRequest());
    if (started.code() == NO_DEVICE_FLOW) {
      say.accept("Note: " + started.message() + ".");
      return withPastedAddress();
    }
    JsonNode flow = started.require("start the login");
    say.accept(
        "Open this address on any device, and confirm the code %s:"
            .formatted(flow.path("userCode").asText()));
    say.accept("  " + addressOf(flow));
    return pollDevice(flow);
  }

  private JsonNode pollDevice(JsonNode flow) {
    ObjectNode request =
        newRequest()
            .put("flow", flow.path("flow").asText())
            .put("deviceCode", flow.path("deviceCode").asText());
    long interval = Math.max(1, flow.path("intervalSeconds").asInt());
    long left = Math.min(MAX_DEVICE_SECONDS, flow.path("expiresInSeconds").asLong());
    for (; left >= interval; left -= interval) {
      pause(interval);
      Answer answer = api.post("finish", request);
      if (answer.body().path("slowDown").asBoolean()) {
        interval += SLOW_DOWN_SECONDS;
      } else if (answer.code() != PENDING && answer.code() != 503) {
        return answer.require("log in");
      }
    }
    throw new Failure("The code expired before it was confirmed.", "Run the command again.");
  }

  private JsonNode withPastedAddress() {
    // The listener keeps other programs off the port, in case the browser is on this computer.
    try (CallbackListener listener = new CallbackListener(port)) {
      JsonNode flow = startCodeFlow(listener.port());
      listener.expect(flow.path("state").asText());
      say.accept("Open this address on any device, and sign in:");
      say.accept("  " + addressOf(flow));
      String pasted =
          ask.apply(
              "The browser is then redirected to a page at 127.0.0.1 that fails to load."
                  + " Paste that page's address: ");
      Map<String, String> parameters =
          CallbackListener.parseQuery(pasted.replaceFirst("^[^?]*\\?", "").replaceFirst("#.*", ""));
      if (!flow.path("state").asText().equals(parameters.get("state"))) {
        throw new Failure(
            "The pasted address is not the redirect address of this login.",
            "Run the command again, and paste the whole address that begins with http://127.0.0.1.");
      }
      return finishCodeFlow(flow, listener.port(), parameters);
    }
  }

  private JsonNode startCodeFlow(int callbackPort) {
    return api.post("start", newRequest().put("port", callbackPort).put("prompt", prompt))
        .require("start the login");
  }

  private JsonNode finishCodeFlow(JsonNode flow, int callbackPort, Map<String, String> returned) {
    if (!returned.containsKey("code")) {
      String error = returned.getOrDefault("error", "");
      throw new Failure(
          "The identity provider rejected the login (%s)."
              .formatted(error.matches("[a-z_]{1,40}") ? error : "no reason given"),
          "If you should have access to this management plane, ask its administrator to check"
              + " capi.oidc.cli-client-id and capi.oidc.cli-scopes.");
    }
    ObjectNode request =
        newRequest()
            .put("flow", flow.path("flow").asText())
            .put("port", callbackPort)
            .put("code", returned.get("code"));
    return api.post("finish", request).require("log in");
  }

  /** The address goes to a program that would open files and other schemes too. */
  private static String addressOf(JsonNode flow) {
    String address = flow.path("url").asText();
    if (!address.matches("https?://\\p{Graph}+")) {
      throw new Failure(
          "The server returned a sign-in address that is not a valid HTTP or HTTPS URL.",
          "Check the URL.");
    }
    return address;
  }

  private static void pause(long seconds) {
    try {
      Thread.sleep(seconds * 1_000);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted while waiting for the login.", "");
    }
  }

  private static ObjectNode newRequest() {
    return Mapper.json().createObjectNode();
  }
}

package io.clusterapi.vsphere.cloud.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.provider.driver.AccountGuard;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * A vCenter as one user. All calls share one session, which is opened once for all waiting callers,
 * and again when vCenter has dropped it. Clients that log in for every object have filled vCenter's
 * session table (kubernetes-sigs/cluster-api-provider-vsphere#1818).
 */
final class VCenter {
  private static final String POLICY_VERSION = "urn:pbm/2.0";
  private static final String COOKIE = "vmware_soap_session";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String REST = "/rest/com/vmware/cis/";
  private static final String REST_SESSION = "vmware-api-session-id";
  private static final String XML = "text/xml; charset=utf-8";

  private final URI address;
  private final VCenterHttp http;
  private final Passwords passwords;
  private final Session soap;
  private final Session rest;

  /** Names the latest session in calls. It is not the cookie. */
  private volatile String sessionKey = "";

  /** Of the vCenter that got the latest login; null before the first. */
  private final AtomicReference<String> instanceUuid = new AtomicReference<>();

  VCenter(
      Vertx vertx,
      HttpClients outbound,
      VCenterAccount account,
      VSphereSettings settings,
      Credentials credentials,
      KeptCredentials kept) {
    this.address = settings.endpoint().orElseGet(account::address);
    this.http = new VCenterHttp(vertx, outbound, address, account.thumbprint(), settings);
    this.passwords = new Passwords(account, address, credentials, kept);
    this.soap = new Session(passwords::current, this::login, this::soapLogout, "NotAuthenticated");
    this.rest = new Session(passwords::current, this::restLogin, this::restLogout, "HTTP 401");
  }

  /** The vCenter and the user of the session. Only a login takes a call. */
  Uni<AccountIdentity> identify() {
    return soap.with(_ -> passwords.credential())
        .map(login ->
            AccountIdentity.ofLogin(
                "vCenter " + instanceUuid.get() + AccountIdentity.at(address), login));
  }

  /** Calls a method of an object, in the session. */
  Uni<XmlNode> call(String method, ManagedObject self, Xml arguments) {
    String id = "capi-%016x".formatted(ThreadLocalRandom.current().nextLong());
    String envelope = arguments.envelope(method, self, id);
    return soap.with(cookie ->
        send(envelope, cookie, arguments.version())
            .map(VCenter::result)
            .onFailure(VimFault.class)
            .transform(fault -> fault.withId("opID", id)));
  }

  /** For each privilege, whether the session has it on the object. */
  Uni<XmlNode> hasPrivileges(ManagedObject object, List<String> privileges) {
    return soap.with(cookie -> {
      Xml arguments = new Xml().reference("entity", object).text("sessionId", sessionKey);
      privileges.forEach(privilege -> arguments.text("privId", privilege));
      return send(arguments.envelope("HasPrivilegeOnEntity", ManagedObject.AUTHORIZATION), cookie)
          .map(VCenter::result);
    });
  }

  /** Calls a method of the storage policy service, in the same session. */
  Uni<XmlNode> policyCall(String method, ManagedObject self, Xml arguments) {
    return soap.with(cookie -> {
      String key = cookie.substring(cookie.indexOf('=') + 1).replace("\"", "");
      return http.send(
              HttpMethod.POST,
              "/pbm",
              Map.of("Content-Type", XML, "SOAPAction", POLICY_VERSION, "Cookie", cookie),
              arguments.policyEnvelope(method, self, key))
          .map(VCenter::result);
    });
  }

  /** The description of vCenter's API; needs no session. */
  Uni<XmlNode> about() {
    return send(new Xml().envelope("RetrieveServiceContent", ManagedObject.SERVICE), "")
        .map(VCenter::result)
        .map(body ->
            body.child("returnval")
                .flatMap(content -> content.child("about"))
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "the response contains no information about vCenter")));
  }

  /**
   * Calls the tagging API, which has a session of its own.
   *
   * @param json body of a POST; empty for a GET
   */
  Uni<JsonNode> rest(String path, String json) {
    return rest.with(key ->
            http.send(
                    json.isEmpty() ? HttpMethod.GET : HttpMethod.POST,
                    REST + path,
                    json.isEmpty()
                        ? Map.of(REST_SESSION, key)
                        : Map.of(REST_SESSION, key, "Content-Type", "application/json"),
                    json)
                .invoke(VCenter::refuse))
        .map(answer -> json(answer.body().toString()));
  }

  private static void refuse(WholeAnswer answer) {
    if (answer.code() >= 300) {
      throw new VimFault(
          "HTTP " + answer.code(), answer.code(), "vCenter returned HTTP status " + answer.code());
    }
  }

  private static JsonNode json(String body) {
    try {
      return body.isBlank()
          ? com.fasterxml.jackson.databind.node.MissingNode.getInstance()
          : JSON.readTree(body);
    } catch (JsonProcessingException _) {
      throw new VimFault("", 200, "vCenter's tagging API returned a response that is not JSON");
    }
  }

  private Uni<String> login() {
    return passwords.logIn(
        login -> about().invoke(this::requireSameInstance).chain(() -> login(login)));
  }

  /**
   * A call that has lost its session is repeated after the login. It must not reach another
   * vCenter, where its references name other objects.
   */
  private void requireSameInstance(XmlNode about) {
    String found = about.at("instanceUuid");
    String before = instanceUuid.getAndSet(found);
    if (before != null && !before.equals(found)) {
      throw AccountGuard.changed();
    }
  }

  private Uni<String> login(Credentials.Login login) {
    return send(
            new Xml()
                .text("userName", login.username())
                .text("password", login.password())
                .envelope("Login", ManagedObject.SESSIONS),
            "")
        .map(answer -> {
          sessionKey = result(answer).at("returnval.key");
          return answer.response().headers().getAll("Set-Cookie").stream()
              .filter(cookie -> cookie.startsWith(COOKIE + "="))
              .map(cookie -> cookie.split(";", 2)[0])
              .findFirst()
              .orElseThrow(() ->
                  new VimFault("", 200, "vCenter accepted the login but returned no session"));
        });
  }

  private Uni<String> restLogin() {
    return passwords.logIn(this::restLogin);
  }

  private Uni<String> restLogin(Credentials.Login login) {
    String pair = login.username() + ":" + login.password();
    String basic = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    return http.send(
            HttpMethod.POST, REST + "session", Map.of("Authorization", "Basic " + basic), "")
        .map(answer -> {
          String body = answer.body().toString();
          String key = body.replaceAll("(?s).*\"value\"\\s*:\\s*\"([^\"]+)\".*", "$1");
          if (answer.code() != 200 || key.equals(body)) {
            throw new VimFault(
                answer.code() == 401 ? "InvalidLogin" : "",
                answer.code(),
                "vCenter's tagging API rejected the login");
          }
          return key;
        });
  }

  /**
   * Ends the sessions, as far as that succeeds within the timeout of a call, and closes the
   * connections.
   */
  Uni<Void> logout() {
    return soap.end().chain(rest::end).onTermination().invoke(http::close);
  }

  private Uni<Void> soapLogout(String cookie) {
    return send(new Xml().envelope("Logout", ManagedObject.SESSIONS), cookie).replaceWithVoid();
  }

  private Uni<Void> restLogout(String key) {
    return http.send(HttpMethod.DELETE, REST + "session", Map.of(REST_SESSION, key), "")
        .replaceWithVoid();
  }

  private Uni<WholeAnswer> send(String envelope, String cookie) {
    return send(envelope, cookie, ApiVersion.OLDEST);
  }

  private Uni<WholeAnswer> send(String envelope, String cookie, ApiVersion version) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", XML);
    headers.put("SOAPAction", "urn:vim25/" + version.text());
    if (!cookie.isEmpty()) {
      headers.put("Cookie", cookie);
    }
    return http.send(HttpMethod.POST, "/sdk", headers, envelope);
  }

  private static XmlNode result(WholeAnswer answer) {
    XmlNode body;
    try {
      body = XmlNode.ofBody(answer.body().toString());
    } catch (IllegalArgumentException _) {
      throw new VimFault(
          "",
          answer.code(),
          "vCenter returned HTTP status " + answer.code() + " without a valid SOAP message");
    }
    if (!body.name().equals("Fault")) {
      return body;
    }
    Function<XmlNode, String> name =
        detail ->
            detail.type().isEmpty() ? detail.name().replaceFirst("Fault$", "") : detail.type();
    throw new VimFault(
        body.child("detail")
            .flatMap(detail -> detail.children().stream().findFirst())
            .map(name)
            .orElse(""),
        answer.code(),
        body.at("faultstring"));
  }
}

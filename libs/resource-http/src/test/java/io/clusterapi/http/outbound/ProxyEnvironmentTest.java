package io.clusterapi.http.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyEnvironmentTest {
  private static ProxyEnvironment with(String... pairs) {
    Map<String, String> environment = new java.util.HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      environment.put(pairs[i], pairs[i + 1]);
    }
    return ProxyEnvironment.of(environment);
  }

  private static String proxy(ProxyEnvironment environment, String target) {
    return environment
        .proxyFor(URI.create(target))
        .map(proxy -> proxy.host() + ":" + proxy.port())
        .orElse("none");
  }

  @Test
  void withoutVariablesEveryCallIsDirect() {
    assertThat(proxy(ProxyEnvironment.of(Map.of()), "https://management.azure.com/"))
        .isEqualTo("none");
  }

  @Test
  void eachSchemeHasItsOwnVariable() {
    ProxyEnvironment both = with("HTTPS_PROXY", "http://a:1", "HTTP_PROXY", "http://b:2");

    assertThat(proxy(both, "https://cloud.example/")).isEqualTo("a:1");
    assertThat(proxy(both, "http://cloud.example/")).isEqualTo("b:2");
    assertThat(proxy(with("HTTP_PROXY", "http://b:2"), "https://cloud.example/")).isEqualTo("none");
  }

  @Test
  void theUpperCaseNameWinsUnlessItIsEmpty() {
    assertThat(proxy(with("HTTPS_PROXY", "a:1", "https_proxy", "b:2"), "https://cloud.example/"))
        .isEqualTo("a:1");
    assertThat(proxy(with("HTTPS_PROXY", "", "https_proxy", "b:2"), "https://cloud.example/"))
        .isEqualTo("b:2");
  }

  @ParameterizedTest
  @CsvSource({
    "http://proxy.corp:3128/, HTTP, proxy.corp, 3128, '', ''",
    "proxy.corp:3128, HTTP, proxy.corp, 3128, '', ''",
    "10.0.0.1:3128, HTTP, 10.0.0.1, 3128, '', ''",
    "proxy.corp, HTTP, proxy.corp, 80, '', ''",
    "http://[fd00::1]:3128, HTTP, fd00::1, 3128, '', ''",
    "http://me:p%40ss%3Aword@proxy.corp:3128, HTTP, proxy.corp, 3128, me, p@ss:word",
    "socks5://proxy.corp, SOCKS5, proxy.corp, 1080, '', ''",
  })
  void theAddressOfAProxyIsRead(
      String value, Proxy.Type type, String host, int port, String user, String password) {
    assertThat(with("HTTPS_PROXY", value).proxyFor(URI.create("https://cloud.example")))
        .contains(new Proxy(type, host, port, user, password));
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://me:secret@proxy:3128", "http://me:secret@", "me:secret@ proxy"})
  void anUnusableProxyIsRefusedWithoutShowingItsPassword(String value) {
    assertThatThrownBy(() -> with("HTTPS_PROXY", value))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("HTTPS_PROXY")
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "'example.com', https://example.com, direct",
    "'example.com', https://api.example.com, direct",
    "'example.com', https://notexample.com, proxy",
    "'EXAMPLE.com', https://Api.Example.COM, direct",
    "'.example.com', https://example.com, proxy",
    "'.example.com', https://api.example.com, direct",
    "'*.example.com', https://example.com, proxy",
    "'*.example.com', https://api.example.com, direct",
    "'example.com:443', https://example.com, direct",
    "'example.com:8443', https://example.com, proxy",
    "'10.0.0.0/8', https://10.1.2.3, direct",
    "'10.0.0.0/8', https://11.1.2.3, proxy",
    "'10.1.2.3', https://10.1.2.3, direct",
    "'10.1.2.3:5240', http://10.1.2.3:5240/MAAS, direct",
    "'10.1.2.3:5240', http://10.1.2.3/MAAS, proxy",
    "'fd00::/8', 'https://[fd00::1]', direct",
    "'[fd00::1]:443', 'https://[fd00::1]', direct",
    "'fd00::1', 'https://[fd00:0::1]', direct",
    "'.3', https://10.1.2.3, proxy",
    "'10.0.0.0/99,:443, ,a, b.example', https://b.example, direct",
    "'*', https://example.com, direct",
    "'', https://localhost:6443, direct",
    "'', https://127.0.0.2, direct",
    "'', 'https://[::1]', direct",
  })
  void noProxyFollowsTheRulesOfGo(String entries, String target, String way) {
    ProxyEnvironment environment =
        with("HTTPS_PROXY", "p:1", "HTTP_PROXY", "p:1", "no_proxy", entries);

    assertThat(proxy(environment, target)).isEqualTo(way.equals("proxy") ? "p:1" : "none");
  }

  @Test
  void clientsOfVertxUseTheProxy() {
    ProxyEnvironment environment = with("HTTPS_PROXY", "http://me:word@p:3128", "NO_PROXY", "a.b");

    ProxyOptions vertx =
        environment.proxyFor(URI.create("https://c.d")).map(Proxy::toVertx).orElseThrow();
    assertThat(vertx.getType()).isEqualTo(ProxyType.HTTP);
    assertThat(vertx.getHost() + ":" + vertx.getPort()).isEqualTo("p:3128");
    assertThat(vertx.getUsername() + ":" + vertx.getPassword()).isEqualTo("me:word");
  }
}

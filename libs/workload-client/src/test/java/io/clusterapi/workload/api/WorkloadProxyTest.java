package io.clusterapi.workload.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadProxyTest {
  private static final List<String> ALLOWED = allow("http://Proxy.test/", " socks5h://proxy.test");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http://me:hunter2@proxy.test:81 | https://a.test | specifies the proxy http://proxy.test:81, which is not allowed; ask the operator to add it to capi.workload.allowed-proxies",
        "http://proxy.test:hunter2@other.test | https://a.test | specifies the proxy http://other.test:80",
        "socks5://proxy.test:80 | https://a.test | is not allowed",
        "https://me:hunter2@proxy.test | https://a.test | is not of the form",
        "http://me:hunter2 @proxy.test | https://a.test | percent-encode",
        "http://hunter2:1/@proxy.test | https://a.test | percent-encode",
        "http://proxy.test:80 | http://a.test | use https",
        "socks5://proxy.test:1080 | https://[::1] | use a name"
      })
  void aRefusalNamesTheFieldButNotThePassword(String proxy, String server, String message) {
    assertThatThrownBy(() -> WorkloadProxy.require(proxy, server, ALLOWED))
        .hasMessageContainingAll("cluster.proxy-url", message)
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }

  @Test
  void theSettingTakesNoLogin() {
    assertThatThrownBy(() -> allow("http://me:hunter2@proxy.test"))
        .hasMessageStartingWith("capi.workload.allowed-proxies")
        .hasMessageNotContaining("hunter2");
  }

  private static List<String> allow(String... proxies) {
    return WorkloadSettings.defaults().withAllowedProxies(List.of(proxies)).allowedProxies();
  }
}

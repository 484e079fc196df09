package io.clusterapi.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.docker.descriptor.EngineHost;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineAddressTest {
  @ParameterizedTest
  @CsvSource({
    "unix:///run/engine.sock, 127.0.0.1",
    "tcp://localhost:2375, 127.0.0.1",
    "tcp://[::1], 127.0.0.1",
    "tcp://0.0.0.0:2375, 127.0.0.1",
    "tcp://192.0.2.7:2375, 192.0.2.7"
  })
  void onlyARemoteEngineHasItsPortsElsewhere(String host, String machine)
      throws UnknownHostException {
    assertThat(EngineAddress.parse(host).resolveMachine()).isEqualTo(machine);
  }

  @Test
  void aUsersOwnEngineIsFoundWhenTheSystemHasNone() {
    Map<String, String> environment =
        Map.of("HOME", "/Users/ann", "XDG_RUNTIME_DIR", "/run/user/7");
    for (String socket :
        new String[] {"/Users/ann/.docker/run/docker.sock", "/run/user/7/podman/podman.sock"}) {
      assertThat(EngineHost.find(environment, Path.of(socket)::equals))
          .isEqualTo("unix://" + socket);
    }
    assertThat(EngineHost.find(environment, _ -> true)).isEqualTo("unix:///var/run/docker.sock");
  }
}

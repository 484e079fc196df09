package io.clusterapi.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.TestAuthority;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaProgramTest {
  @TempDir Path directory;

  @Test
  void theBrokersClassPathHasAllThatItsTlsListenerNeeds() throws Exception {
    TestAuthority.Identity identity = TestAuthority.in(directory, "ca").issue("kafka", "localhost");
    List<URL> jars = new ArrayList<>();
    for (String jar :
        KafkaProgram.classPath(KafkaProgram.unpacked(directory)).split(File.pathSeparator)) {
      jars.add(Path.of(jar).toUri().toURL());
    }

    try (URLClassLoader broker =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> type = broker.loadClass("io.clusterapi.embedded.broker.ReloadingSslEngines");
      Object engines = type.getConstructor().newInstance();
      type.getMethod("configure", Map.class)
          .invoke(
              engines,
              Map.of(
                  "external.certificate.file", identity.certificate().toString(),
                  "external.key.file", identity.key().toString()));

      assertThat(
              type.getMethod("createServerSslEngine", String.class, int.class)
                  .invoke(engines, "localhost", 0))
          .isInstanceOf(SSLEngine.class);
    }
  }
}

package io.clusterapi.embedded.test;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Runs the tests' broker and database as containers: {@code mvn verify -Pcontainers}, where there
 * is Docker. JUnit finds this class in every test run; without that profile it does nothing.
 *
 * <p>The variables {@code CAPI_TEST_KAFKA_IMAGE} and {@code CAPI_TEST_POSTGRES_IMAGE} name other
 * images, such as the stand-ins that {@code e2e/containers-lane} makes.
 */
public final class ContainerServers implements LauncherSessionListener {
  private static final String CHOICE = "capi.test.servers";

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if ("containers".equals(System.getProperty(CHOICE))) {
      Containers.start();
    }
  }

  /** Loaded only where Testcontainers is on the class path. It removes the containers. */
  private static final class Containers {
    static void start() {
      KafkaContainer kafka =
          new KafkaContainer(chooseImage("CAPI_TEST_KAFKA_IMAGE", "apache/kafka:4.4.0"));
      PostgreSQLContainer postgres =
          new PostgreSQLContainer(chooseImage("CAPI_TEST_POSTGRES_IMAGE", "postgres:18.7"))
              // The default counts on a first start without TCP, which only the official image has.
              .waitingFor(Wait.forLogMessage(".*listening on IPv4 address.*\\s", 1))
              .withDatabaseName(SharedServers.DATABASE)
              .withUsername(SharedServers.username())
              .withPassword(SharedServers.password());
      Startables.deepStart(kafka, postgres).join();
      System.setProperty(SharedServers.KAFKA, kafka.getBootstrapServers());
      System.setProperty(
          SharedServers.POSTGRES,
          postgres.getHost() + ":" + postgres.getMappedPort(PostgreSQLContainer.POSTGRESQL_PORT));
    }

    private static DockerImageName chooseImage(String variable, String official) {
      return DockerImageName.parse(System.getenv().getOrDefault(variable, official))
          .asCompatibleSubstituteFor(DockerImageName.parse(official).getUnversionedPart());
    }
  }
}

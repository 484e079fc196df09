package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code capi} script in a folder that looks like the project, before anything is built. */
class StartScriptTest {
  private record Outcome(int exitCode, String output) {}

  @TempDir Path project;

  @BeforeEach
  void copyScript() throws Exception {
    Files.writeString(project.resolve("pom.xml"), "<project/>");
    for (String folder :
        List.of("schemas", "libs", "services", "simulator", "clusterctl", "deploy")) {
      Files.createDirectories(project.resolve(folder));
    }
    for (String file : List.of("capi", "clusterctl/clusterctl", "clusterctl/find-java.sh")) {
      Files.copy(Path.of(System.getProperty("capi.root"), file), project.resolve(file));
    }
  }

  @Test
  void aWrongJavaHomeIsExplained() throws Exception {
    Outcome outcome = run(Map.of("JAVA_HOME", "/no/such/jdk"), "status");
    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.output())
        .isEqualTo(
            "error: JAVA_HOME is /no/such/jdk, but there is no bin/java in it. Set it to a JDK 25 or newer.\n");
  }

  @Test
  void anOldJavaIsExplained() throws Exception {
    Path old = project.resolve("jdk17/bin/java");
    Files.createDirectories(old.getParent());
    Files.writeString(old, "#!/bin/sh\necho 'openjdk version \"17.0.2\" 2022-01-18' >&2\n");
    assertThat(old.toFile().setExecutable(true)).isTrue();
    Outcome outcome = run(Map.of("JAVA_HOME", project.resolve("jdk17").toString()), "status");
    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.output()).contains("which is Java 17. Install a JDK 25 or newer");
  }

  @Test
  void withoutABuildTheFirstCommandIsNamed() throws Exception {
    Outcome outcome = run(Map.of("JAVA_HOME", System.getProperty("java.home")), "status");
    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.output())
        .startsWith("error: Nothing is built yet. Begin with: ./capi quickstart");
  }

  @Test
  void aMissingMavenIsExplained() throws Exception {
    Outcome outcome =
        run(
            Map.of("JAVA_HOME", System.getProperty("java.home"), "PATH", onlyTools().toString()),
            "up");
    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.output())
        .contains("There is no mvn on the PATH. Install Maven 3.10 or newer");
  }

  @ParameterizedTest
  @CsvSource({
    "3.9.11, is Maven 3.9.11. Install Maven 3.10",
    "3.10.0, Building.",
    "4.0.0, Building."
  })
  void anOldMavenIsExplainedBeforeTheBuild(String version, String expected) throws Exception {
    Map<String, String> environment = withServices();
    writeProgram(project.resolve("bin/mvn"), "echo 'Apache Maven %s'; exit 1".formatted(version));
    assertThat(run(environment, "up").output()).contains(expected);
  }

  @Test
  void mavenGetsTheHomeOfAJavaThatAnotherProgramStarts() throws Exception {
    String home = System.getProperty("java.home");
    Path bin = Files.createDirectories(project.resolve("usr/bin"));
    writeProgram(bin.resolve("java"), "exec '%s/bin/java' \"$@\"".formatted(home));
    writeProgram(bin.resolve("javac"), "exit 1");
    writeProgram(bin.resolve("mvn"), "echo \"[ERROR] in $JAVA_HOME.\"; exit 1");
    Outcome outcome = run(Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin"), "build");
    assertThat(outcome.output()).contains("[ERROR] in " + home + ".");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quickstart                        |       | ,!services/bridge-svc,!services/provider-azure
          quickstart --name small           |       | ,!services/bridge-svc,!services/provider-azure
          quickstart --infrastructure=azure |       | ,!services/bridge-svc,!services/provider-aws
          up --infrastructure all           |       | ,!services/bridge-svc
          up                                | azure | ,!services/bridge-svc
          build                             |       | ''
          """)
  void aCommandBuildsOnlyTheServicesThatItRuns(String command, String configured, String leftOut)
      throws Exception {
    if (configured != null) {
      Files.writeString(project.resolve("capi.properties"), "capi.local.providers=" + configured);
    }
    assertThat(run(withServices(), command.split(" ")).output())
        .contains("!benchmarks" + leftOut + ".");
  }

  @Test
  void aFurtherProviderIsBuiltAloneWhileTheStackRuns() throws Exception {
    Map<String, String> environment = withServices();
    write("services/gateway/target/quarkus-app/quarkus-run.jar", "");
    write("deploy/local/target/capi-local.jar", "");
    write(".local/run/gateway.process", "pid=" + ProcessHandle.current().pid());
    write(".local/built", "");

    assertThat(run(environment, "up", "--infrastructure", "azure").output())
        .contains("-pl services/provider-azure -am");
  }

  @ParameterizedTest
  @CsvSource({"capi, JDK", "clusterctl/clusterctl, Java runtime"})
  void anInstalledJava25ReplacesAnOlderOneUnlessJavaHomeNamesThat(String script, String kind)
      throws Exception {
    write("deploy/local/target/capi-local.jar", "");
    write("clusterctl/capi-clusterctl-1.0.0.jar", "");
    for (String version : List.of("17", "25", "26")) {
      write(".jdks/" + version + "/release", "JAVA_VERSION=\"" + version + ".0.1\"\n");
      writeProgram(
          write(".jdks/" + version + "/bin/java", ""), "echo " + version + " >> \"$HOME/starts\"");
    }
    String home = project.toString();
    String old = home + "/.jdks/17/bin:" + onlyTools();
    String newer = home + "/.jdks/26/bin:" + onlyTools();

    for (String path : List.of(old, onlyTools().toString(), newer)) {
      runScript(script, Map.of("HOME", home, "PATH", path, "JAVA_HOME", ""), "down");
    }
    Outcome refused =
        runScript(
            script, Map.of("HOME", home, "PATH", old, "JAVA_HOME", home + "/.jdks/17"), "down");

    assertThat(project.resolve("starts")).as("one JVM for each command").hasContent("25\n25\n26");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.output()).contains("which is Java 17. Install a " + kind + " 25 or newer");
  }

  /** Adds four services, and returns an environment whose Maven fails with its arguments. */
  private Map<String, String> withServices() throws Exception {
    for (String service : List.of("bridge-svc", "gateway", "provider-aws", "provider-azure")) {
      write("services/" + service + "/pom.xml", "<project/>");
    }
    writeProgram(write("bin/mvn", ""), "echo \"[ERROR] $*.\"; exit 1");
    return Map.of(
        "JAVA_HOME", System.getProperty("java.home"), "PATH", project + "/bin:/usr/bin:/bin");
  }

  private Path write(String name, String content) throws Exception {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
  }

  private static void writeProgram(Path file, String commands) throws Exception {
    Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  // The commands that the script itself needs, without Maven.
  private Path onlyTools() throws Exception {
    Path tools = Files.createDirectories(project.resolve("tools"));
    for (String tool : List.of("dirname", "readlink", "sed", "head", "find", "env", "bash")) {
      for (String folder : List.of("/usr/bin", "/bin")) {
        Path program = Path.of(folder, tool);
        if (Files.exists(program) && !Files.exists(tools.resolve(tool))) {
          Files.createSymbolicLink(tools.resolve(tool), program);
        }
      }
    }
    return tools;
  }

  private Outcome run(Map<String, String> environment, String... arguments) throws Exception {
    return runScript("capi", environment, arguments);
  }

  private Outcome runScript(String script, Map<String, String> environment, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add("/bin/bash");
    command.add(project.resolve(script).toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), output);
  }
}

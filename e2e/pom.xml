<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>capi-e2e</artifactId>
  <name>End to end</name>
  <properties>
    <!-- All suites in one JVM, each against whole stacks: a busy machine takes several times as long as a quiet one. -->
    <surefire.timeout>5400</surefire.timeout>
    <surefire.method.timeout>20 m</surefire.method.timeout>
    <!-- ArchitectureTest holds all classes of the project. -->
    <surefire.heap>2g</surefire.heap>
    <e2e.forks>1</e2e.forks>
    <!-- The second compiler pays only in a simulation that runs for hours. In CI it costs more CPU than it saves. -->
    <e2e.jit></e2e.jit>
    <e2e.archives.skip>true</e2e.archives.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-local</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-clusterctl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-benchmarks</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-schemas</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <!-- Puts faults into running services; no service knows of it. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-analysis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman-submit</artifactId><scope>test</scope></dependency>
    <!-- It brings the services and their libraries. It comes last, so that the libraries above keep their places. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-simulation</artifactId><version>${project.version}</version><scope>test</scope></dependency>

    <!-- The suite starts the packaged programs, so they must be built before it, in parallel builds too.
         Only their order matters: of type pom and without what they depend on. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-bridge-svc</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-lanes</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
      <configuration><forkCount>${e2e.forks}</forkCount><systemPropertyVariables>
        <!-- No Quarkus in this JVM. -->
        <java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager>
      </systemPropertyVariables></configuration>
      <executions>
        <execution><id>default-test</id>
          <configuration><excludedGroups>${test.left-out} | simulated</excludedGroups><failIfNoSpecifiedTests>false</failIfNoSpecifiedTests></configuration></execution>
        <!-- The simulation's agent changes the JDK's classes, so these tests have JVMs of their own. -->
        <execution><id>simulated</id><goals><goal>test</goal></goals>
          <configuration>
            <groups>simulated</groups>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <forkCount>1</forkCount>
            <argLine>${surefire.argLine} -Xms2g -Xmx4g -XX:ReservedCodeCacheSize=400m -XX:-PrintWarnings ${e2e.jit} -javaagent:${project.basedir}/simulation/target/capi-simulation.jar</argLine>
          </configuration></execution>
      </executions></plugin>
    <!-- Fault tests start services all the time, and a class-data archive halves each start (ADR 0013). -->
    <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
      <executions><execution><id>class-data-archives</id><phase>process-test-classes</phase><goals><goal>exec</goal></goals><configuration>
        <skip>${e2e.archives.skip}</skip>
        <executable>${java.home}/bin/java</executable>
        <arguments><argument>-XX:TieredStopAtLevel=1</argument><argument>-Dcapi.root=${maven.multiModuleProjectDirectory}</argument>
          <argument>-Dcapi.folder=${maven.multiModuleProjectDirectory}/.local</argument>
          <argument>-jar</argument><argument>${maven.multiModuleProjectDirectory}/deploy/local/target/capi-local.jar</argument><argument>build</argument></arguments>
      </configuration></execution></executions></plugin>
  </plugins></build>
  <profiles>
    <profile>
      <!-- Most tests wait much of their time. Two JVMs, each with its own stack, take the classes in turn. -->
      <id>ci</id>
      <properties><e2e.forks>2</e2e.forks><e2e.archives.skip>false</e2e.archives.skip></properties>
    </profile>
    <profile>
      <!-- Rows of the long lane take up to an hour each (300 kills, half an hour of soaking). -->
      <id>long</id>
      <properties>
        <e2e.archives.skip>false</e2e.archives.skip>
        <e2e.jit>-XX:TieredStopAtLevel=4</e2e.jit>
        <surefire.timeout>28800</surefire.timeout>
        <surefire.method.timeout>90 m</surefire.method.timeout>
      </properties>
    </profile>
    <profile>
      <!-- Fuzzes one parser with the smallest heap that we ship. No other build downloads or loads Jazzer. -->
      <id>fuzz</id>
      <activation><property><name>fuzz.target</name></property></activation>
      <properties><fuzz.seconds>300</fuzz.seconds></properties>
      <dependencies>
        <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build><plugins><plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions><execution><id>fuzz</id><phase>test-compile</phase><goals><goal>exec</goal></goals><configuration>
          <executable>${java.home}/bin/java</executable>
          <classpathScope>test</classpathScope>
          <arguments>
            <argument>-Xmx192m</argument><argument>-XX:+UseSerialGC</argument><argument>-XX:-OmitStackTraceInFastThrow</argument>
            <argument>-classpath</argument><classpath/>
            <argument>io.clusterapi.e2e.fuzz.Fuzzer</argument><argument>${fuzz.target}</argument><argument>${fuzz.seconds}</argument>
          </arguments>
        </configuration></execution></executions></plugin></plugins></build>
    </profile>
  </profiles>
</project>

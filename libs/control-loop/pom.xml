<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-control-loop</artifactId>
  <name>Control loop</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-rollout</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-failure</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-certificates</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-schemas</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-postgres-client</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-planning</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-catalog</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-arc</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-messaging-kafka</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-hibernate-reactive-panache</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-reactive-pg-client</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-smallrye-health</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rest-assured</groupId><artifactId>rest-assured</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-trace</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
    <!-- What the tests of the services share. -->
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
      <executions><execution><id>test-slice</id><goals><goal>test-jar</goal></goals>
        <configuration><includes><include>io/clusterapi/loop/runtime/TestCluster*</include><include>io/clusterapi/loop/runtime/RunningCluster*</include>
          <include>io/clusterapi/loop/runtime/BoundedTurns*</include>
          <include>io/clusterapi/loop/runtime/StoredTables*</include>
          <include>io/clusterapi/loop/runtime/TestTables*</include>
          <include>io/clusterapi/loop/runtime/TestService.class</include>
          <include>io/clusterapi/loop/runtime/CandidatesCheck*</include>
          <include>io/clusterapi/loop/runtime/OwnersCheck*</include>
          <include>io/clusterapi/loop/runtime/Work.class</include>
          <include>io/clusterapi/loop/runtime/Work$*</include>
          <include>io/clusterapi/loop/runtime/ForwardingSnapshot*</include><include>io/clusterapi/loop/testing/*</include><include>archunit.properties</include></includes></configuration></execution></executions></plugin>
  </plugins></build>
  <profiles>
    <!-- The extension starts with every service that has it, also when it is switched off. -->
    <profile><id>tracing</id>
      <activation><property><name>env.CAPI_TRACING</name><value>true</value></property></activation>
      <dependencies><dependency><groupId>io.quarkus</groupId><artifactId>quarkus-opentelemetry</artifactId></dependency></dependencies>
      <build><resources>
        <resource><directory>src/main/resources</directory></resource>
        <resource><directory>src/main/tracing</directory></resource>
      </resources></build>
    </profile>
    <!-- The benchmarks plan with this module's TestCluster, which the profile "programs" leaves out. -->
    <profile><id>benchmarks</id>
      <build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>default-testCompile</id><phase>test-compile</phase></execution></executions></plugin></plugins></build></profile>
  </profiles>
</project>

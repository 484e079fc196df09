<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-provider-kit</artifactId>
  <name>Provider kit</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-rollout</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-http</artifactId></dependency>
    <!-- For WorkloadNodes. The other providers do not carry a Kubernetes client. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-workload-client</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
    <!-- What tests of providers are driven with. -->
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
      <executions><execution><id>contract</id><goals><goal>test-jar</goal></goals>
        <configuration><includes><include>io/clusterapi/provider/contract/*</include></includes></configuration></execution></executions></plugin>
  </plugins></build>
</project>

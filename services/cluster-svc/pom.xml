<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-cluster-svc</artifactId>
  <name>cluster-svc</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-safety</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-waiting</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-http</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-topology</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-workload-client</artifactId></dependency>
    <!-- helm-java brings Helm for the building machine. The images need it for Linux too. -->
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>linux-amd64</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rest-assured</groupId><artifactId>rest-assured</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.quarkus</groupId><artifactId>quarkus-maven-plugin</artifactId></plugin>
  </plugins></build>
  <profiles>
    <!-- helm-java does not recognize Linux on Arm, and not every Maven mirror has this jar. -->
    <profile><id>helm-arm64</id><dependencies>
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>linux-arm64</artifactId><version>${helm-java.version}</version></dependency>
    </dependencies></profile>
  </profiles>
</project>

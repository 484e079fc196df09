<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-controlplane-svc</artifactId>
  <name>controlplane-svc</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-archive</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-safety</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-waiting</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-certificates</artifactId></dependency>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-http</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-workload-client</artifactId></dependency>
    <!-- Go's templates, for files. The rules of variables are not needed. -->
    <dependency>
      <groupId>io.clusterapi</groupId><artifactId>capi-topology</artifactId>
      <exclusions><exclusion><groupId>dev.cel</groupId><artifactId>cel</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rest-assured</groupId><artifactId>rest-assured</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.quarkus</groupId><artifactId>quarkus-maven-plugin</artifactId></plugin>
  </plugins></build>
</project>

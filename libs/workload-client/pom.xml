<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-workload-client</artifactId>
  <name>Workload cluster client</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-failure</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-certificates</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></dependency>
    <!-- etcd's protocol only: jetcd's own client is built for Vert.x 5 and fails with the 4.5 of Quarkus. -->
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-grpc</artifactId>
      <exclusions><exclusion><groupId>io.vertx</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <!-- The client library needs it to read EC keys, and does so without declaring it. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>${corretto-crypto.classifier}</classifier></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <!-- The linter reads the annotations of Vert.x' classes. -->
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-codegen</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-server-mock</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
  </plugins></build>
</project>

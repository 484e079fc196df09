<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-certificates</artifactId>
  <name>Certificates and PEM</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-failure</artifactId></dependency>
    <!-- Only signing needs it. A module that signs declares it; a module that reads PEM stays 10 MB smaller. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><optional>true</optional></dependency>
    <!-- Only sealed files need it. -->
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId><optional>true</optional></dependency>
    <!-- Only NativeCryptography needs it. It is built for one platform, so clusterctl does without it. -->
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>${corretto-crypto.classifier}</classifier><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

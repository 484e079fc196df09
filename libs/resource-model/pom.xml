<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-resource-model</artifactId>
  <name>Resource model</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <!-- Only the generator of the CRDs needs it; whoever uses the types does not. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>org.semver4j</groupId><artifactId>semver4j</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The CRDs people apply to Kubernetes are the schemas every object is checked with here. -->
      <resource><directory>../../deploy/kubernetes/crds</directory><targetPath>crds</targetPath></resource>
    </resources>
    <plugins>
      <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>

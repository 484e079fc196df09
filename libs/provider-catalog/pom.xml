<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-provider-catalog</artifactId>
  <name>Provider catalog</name>
  <dependencies>
    <!-- The only list of the providers. A program that depends on this module knows them all. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-aws-api</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-azure-api</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-docker-api</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-maas-api</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-vsphere-api</artifactId><version>${project.version}</version></dependency>

    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId></dependency>
    <!-- clusterctl does without the topics, and only the generator needs the generator's library. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-schemas</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId><optional>true</optional></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <!-- mvn -q -pl libs/provider-catalog -am compile -Dcrds -->
    <profile><id>crds</id><activation><property><name>crds</name></property></activation>
      <build><plugins><plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions><execution><id>crds</id><phase>compile</phase><goals><goal>java</goal></goals><configuration>
          <mainClass>io.clusterapi.model.schema.generation.WriteCustomResourceDefinitions</mainClass>
          <arguments><argument>${project.basedir}/../../deploy/kubernetes/crds</argument></arguments>
        </configuration></execution></executions></plugin></plugins></build></profile>
    <!-- mvn -q -pl libs/provider-catalog -am test-compile -Dupstream.crds=DIRECTORY -->
    <profile><id>upstream-crds</id><activation><property><name>upstream.crds</name></property></activation>
      <build><plugins><plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions><execution><id>upstream-crds</id><phase>test-compile</phase><goals><goal>java</goal></goals><configuration>
          <mainClass>io.clusterapi.model.upstream.CrdComparison</mainClass>
          <classpathScope>test</classpathScope>
          <arguments><argument>${project.basedir}/../..</argument><argument>${upstream.crds}</argument></arguments>
        </configuration></execution></executions></plugin></plugins></build></profile>
  </profiles>
</project>

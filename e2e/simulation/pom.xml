<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-simulation</artifactId>
  <name>The whole system in one JVM</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-local</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-simulator</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId></dependency>
    <!-- The services, without the binding to Quarkus' log manager. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-gateway</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-cluster-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-machine-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-controlplane-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-aws</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-azure</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-docker</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-maas</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-vsphere</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>capi-simulation</finalName>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifestEntries>
          <Premain-Class>io.clusterapi.simulation.agent.Agent</Premain-Class>
          <Can-Retransform-Classes>true</Can-Retransform-Classes>
          <!-- Byteman asks for it. -->
          <Can-Redefine-Classes>true</Can-Redefine-Classes>
        </manifestEntries></archive></configuration></plugin>
    </plugins>
  </build>
</project>

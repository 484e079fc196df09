<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-provider-aws</artifactId>
  <name>provider-aws</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-kit</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-workload-client</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ec2</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>autoscaling</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>elasticloadbalancingv2</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>elasticloadbalancing</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>secretsmanager</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssm</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>eks</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>iam</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>servicequotas</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>freetier</artifactId></dependency>
    <!-- Not called from here: the default credentials chain needs them for the profiles of "aws sso login" and "aws login". -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>signin</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></dependency>
    <!-- The SDK finds this XML parser by itself. The JDK's parser takes a third of the provider's CPU at rest. -->
    <dependency><groupId>com.fasterxml.woodstox</groupId><artifactId>woodstox-core</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-kit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.amazonaws</groupId><artifactId>aws-java-sdk-models</artifactId><scope>test</scope></dependency>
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
  <profiles>
    <profile><id>ci</id><properties><surefire.heap>2g</surefire.heap></properties></profile>
    <!-- The second compiler pays only at the full size. With the samples of CI, it would take nearly half of the CPU. -->
    <profile><id>long</id><properties><surefire.argLine>-XX:+UseSerialGC -Xms1g -Xmx2g -XX:MetaspaceSize=256m -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${surefire.pages}</surefire.argLine></properties></profile>
  </profiles>
</project>

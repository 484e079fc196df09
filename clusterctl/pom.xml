<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>capi-clusterctl</artifactId>
  <name>clusterctl</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-archive</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-safety</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-waiting</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-rollout</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-failure</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-certificates</artifactId></dependency>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-catalog</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-topology</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <!-- On the JDK's HTTP client: the default would load Vert.x and Netty at each start. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>zjsonpatch</artifactId></dependency>
    <!-- Signs the certificates of an installation. -->
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>false</filtering></resource>
      <!-- The version the command prints is the version it was built as. -->
      <resource><directory>src/main/version</directory><filtering>true</filtering></resource>
      <!-- What init installs, and what tells an upgrade whether it can be undone. -->
      <resource><directory>../deploy/kubernetes</directory><targetPath>release/manifests</targetPath>
        <includes><include>base/**</include><include>components/**</include><include>services/**</include></includes></resource>
      <resource><directory>../libs/control-loop/src/main/resources/db/capi</directory><targetPath>release/migrations</targetPath></resource>
      <resource><directory>../schemas/src/main/avro</directory><targetPath>release</targetPath></resource>
    </resources>
    <plugins>
      <!-- java -jar clusterctl/target/capi-clusterctl-VERSION.jar, with its libraries beside it. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest>
          <mainClass>io.clusterapi.clusterctl.command.Clusterctl</mainClass>
          <addClasspath>true</addClasspath>
          <classpathPrefix>lib/</classpathPrefix>
        </manifest></archive></configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>libraries</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals><configuration>
          <includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory>
        </configuration></execution></executions></plugin>
    </plugins>
  </build>
</project>

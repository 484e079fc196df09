<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>capi-benchmarks</artifactId>
  <name>Benchmarks</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-local</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-clusterctl</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.freva</groupId><artifactId>ascii-table</artifactId></dependency>
    <!-- Rows, bytes of WAL, and when changes were committed. -->
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- How many records were published. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- Drives the browser that shows the page. -->
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <!-- The steps that are measured each by itself; the slice of the planners' tests drives planners without a service around them. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-cluster-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-machine-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-controlplane-svc</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-aws</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><type>test-jar</type>
      <exclusions><exclusion><groupId>org.jboss.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>capi-benchmarks</finalName>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration><annotationProcessorPaths combine.children="append">
          <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
        </annotationProcessorPaths></configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables>
          <!-- No Quarkus in this JVM. -->
          <java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager>
        </systemPropertyVariables></configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>libraries</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals><configuration>
          <includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory>
        </configuration></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest>
          <mainClass>io.clusterapi.benchmarks.Bench</mainClass>
          <addClasspath>true</addClasspath>
          <classpathPrefix>lib/</classpathPrefix>
        </manifest></archive></configuration></plugin>
    </plugins>
  </build>
</project>

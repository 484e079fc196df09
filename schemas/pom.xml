<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version></parent>
  <artifactId>capi-schemas</artifactId>
  <name>Avro contracts</name>
  <dependencies>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- Kafka's client needs it for OAUTHBEARER and does not bring it. -->
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><scope>runtime</scope></dependency>
    <!-- Only the generator of the AsyncAPI document needs it; whoever uses the contracts does not. -->
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>org.apache.avro</groupId><artifactId>avro-maven-plugin</artifactId>
      <executions><execution><phase>generate-sources</phase><goals><goal>idl</goal></goals>
        <configuration><sourceDirectory>${project.basedir}/src/main/avro</sourceDirectory><stringType>String</stringType><enableDecimalLogicalType>true</enableDecimalLogicalType>
          <recordSpecificClass>io.clusterapi.events.TrustedRecord</recordSpecificClass></configuration></execution></executions></plugin>
    <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
  </plugins></build>
  <profiles>
    <!-- mvn -q -pl schemas -am compile -Pasyncapi -->
    <profile><id>asyncapi</id><build><plugins><plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
      <executions><execution><id>asyncapi</id><phase>compile</phase><goals><goal>java</goal></goals><configuration>
        <mainClass>io.clusterapi.schemas.generation.WriteAsyncApi</mainClass>
        <arguments><argument>${project.basedir}/asyncapi.yaml</argument></arguments>
      </configuration></execution></executions></plugin></plugins></build></profile>
    <!-- mvn -q -pl schemas -am compile -Prelease-schemas -->
    <profile><id>release-schemas</id><build><plugins><plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
      <executions><execution><id>release-schemas</id><phase>compile</phase><goals><goal>java</goal></goals><configuration>
        <mainClass>io.clusterapi.schemas.generation.ReleaseSchemas</mainClass>
        <arguments><argument>${project.basedir}/src/main/resources/META-INF/schemas/released</argument></arguments>
      </configuration></execution></executions></plugin></plugins></build></profile>
  </profiles>
</project>

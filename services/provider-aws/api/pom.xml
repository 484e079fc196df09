<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>capi-provider-aws-api</artifactId>
  <name>API of provider-aws</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId></dependency>
    <!-- The annotations on the types; only the generator of the CRDs reads them. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId><optional>true</optional></dependency>
  </dependencies>
</project>

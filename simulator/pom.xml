<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version></parent>
  <artifactId>capi-simulator</artifactId>
  <name>Simulated clouds and machines</name>
  <dependencies>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>org.apache.james</groupId><artifactId>apache-mime4j-core</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>com.hubspot.jinjava</groupId><artifactId>jinjava</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- Machines sign a dozen certificates each; Java's own code costs a fifth of the simulator. -->
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>${corretto-crypto.classifier}</classifier></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-server</artifactId></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-grpc</artifactId>
      <!-- Only the messages and method descriptors are used; the server is Vert.x's own. -->
      <exclusions>
        <exclusion><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></exclusion>
        <exclusion><groupId>io.vertx</groupId><artifactId>vertx-grpc</artifactId></exclusion>
      </exclusions></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>zjsonpatch</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-workload-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ec2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>elasticloadbalancingv2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>elasticloadbalancing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>secretsmanager</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>capi-simulator</finalName>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>libraries</id><phase>prepare-package</phase><goals><goal>copy-dependencies</goal></goals>
          <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory><includeScope>runtime</includeScope></configuration></execution></executions></plugin>
      <!-- Signed classes are left out of class-data archives, and loading 900 of them costs a second (see the
           microprofile-config.properties of the workload client). -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions><execution><id>unsign</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
          <configuration><target>
            <property name="lib" value="${project.build.directory}/lib"/>
            <zip destfile="${lib}/bcprov.tmp"><zipfileset src="${lib}/bcprov-jdk18on-${bouncycastle.version}.jar" excludes="META-INF/*.SF,META-INF/*.DSA"/></zip>
            <zip destfile="${lib}/bcpkix.tmp"><zipfileset src="${lib}/bcpkix-jdk18on-${bouncycastle.version}.jar" excludes="META-INF/*.SF,META-INF/*.DSA"/></zip>
            <zip destfile="${lib}/bcutil.tmp"><zipfileset src="${lib}/bcutil-jdk18on-${bouncycastle.version}.jar" excludes="META-INF/*.SF,META-INF/*.DSA"/></zip>
            <property name="accp" value="AmazonCorrettoCryptoProvider-${corretto-crypto.version}-${corretto-crypto.classifier}"/>
            <zip destfile="${lib}/accp.tmp"><zipfileset src="${lib}/${accp}.jar" excludes="META-INF/*.SF,META-INF/*.DSA,META-INF/*.RSA,META-INF/*.EC"/></zip>
            <move file="${lib}/accp.tmp" tofile="${lib}/${accp}.jar"/>
            <move file="${lib}/bcprov.tmp" tofile="${lib}/bcprov-jdk18on-${bouncycastle.version}.jar"/>
            <move file="${lib}/bcpkix.tmp" tofile="${lib}/bcpkix-jdk18on-${bouncycastle.version}.jar"/>
            <move file="${lib}/bcutil.tmp" tofile="${lib}/bcutil-jdk18on-${bouncycastle.version}.jar"/>
          </target></configuration></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><mainClass>io.clusterapi.simulator.Main</mainClass><addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix></manifest></archive></configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration></plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.clusterapi</groupId><artifactId>capi-parent</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>capi-gateway</artifactId>
  <name>gateway</name>
  <dependencies>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-safety</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-waiting</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-text</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-certificates</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-schemas</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-provider-catalog</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-model</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-mirror</artifactId></dependency>
    <!-- Plans of proposed changes. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-topology</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-messaging-kafka</artifactId></dependency>
    <!-- Paths, statuses, tables and documents of the API; the gateway has no store of its own. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-http</artifactId>
      <exclusions><exclusion><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-vertx-http</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-smallrye-health</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-http-proxy</artifactId></dependency>
    <!-- The host cluster, and the expressions of its admission policies. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-host-client</artifactId></dependency>
    <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId></dependency>
    <!-- OpenID Connect tokens: their signatures and the issuer's keys. -->
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
    <!-- The messages of the OAuth flows. -->
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-resource-http</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope>
      <exclusions><exclusion><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId></exclusion></exclusions></dependency>
    <!-- Only the store's interface, for the in-memory services behind a gateway under test. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-control-loop</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-embedded</artifactId><scope>test</scope></dependency>
    <!-- A host cluster with its aggregator. -->
    <dependency><groupId>io.clusterapi</groupId><artifactId>capi-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rest-assured</groupId><artifactId>rest-assured</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The manual's site, if deploy/manual/build has run. -->
      <resource><directory>../../target/manual</directory><targetPath>page/manual</targetPath></resource>
    </resources>
    <plugins>
    <plugin><groupId>io.quarkus</groupId><artifactId>quarkus-maven-plugin</artifactId></plugin>
    <!-- What the page at /swagger-ui/ is drawn with: two of the archive's files. -->
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><id>swagger-ui</id><phase>generate-resources</phase><goals><goal>unpack</goal></goals><configuration>
        <artifactItems><artifactItem><groupId>org.webjars</groupId><artifactId>swagger-ui</artifactId><version>${swagger-ui.version}</version>
          <includes>**/swagger-ui.css,**/swagger-ui-bundle.js</includes>
          <outputDirectory>${project.build.outputDirectory}/META-INF/resources/swagger-ui</outputDirectory>
          <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers></artifactItem>
          <!-- The templates of the page at /. These modules name each other by relative paths, so they need no import map. -->
          <artifactItem><groupId>org.mvnpm</groupId><artifactId>lit-html</artifactId><version>${lit-html.version}</version>
          <includes>**/${lit-html.version}/LICENSE,**/${lit-html.version}/lit-html.js,**/${lit-html.version}/directive*.js,**/${lit-html.version}/directives/repeat.js,**/${lit-html.version}/directives/live.js</includes>
          <outputDirectory>${project.build.outputDirectory}/page/lit</outputDirectory>
          <fileMappers><org.codehaus.plexus.components.io.filemappers.RegExpFileMapper><pattern>^.*/lit-html/[^/]+/</pattern><replacement>./</replacement>
          </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper></fileMappers></artifactItem></artifactItems>
      </configuration></execution></executions></plugin>
  </plugins></build>
</project>

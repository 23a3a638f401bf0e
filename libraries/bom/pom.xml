<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>moldau-bom</artifactId>
  <packaging>pom</packaging>
  <name>moldau-bom</name>
  <description>The versions of Moldau's libraries, to be imported.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-clients</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-streams-test-utils</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-log</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-sql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-proxy</artifactId><version>${project.version}</version></dependency>
      <!-- Optional libraries of Streams: for stores on disk, and for moldau.query.port. -->
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- The published POM has no parent, whose versions of JUnit, Kafka and others would be forced on who imports it. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>oss</flattenMode>
          <pomElements><dependencyManagement>extended_interpolate</dependencyManagement></pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- It has no parent, whose versions of JUnit, Kafka and others would be forced on who imports it. -->
  <groupId>dev.moldau</groupId>
  <artifactId>moldau-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>moldau-bom</name>
  <description>The versions of Moldau's libraries, to be imported.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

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
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>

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
  <artifactId>moldau-analytics</artifactId>
  <name>moldau-analytics</name>
  <description>Web analytics as a Streams program, with its dashboard and a demo.</description>

  <properties>
    <module.name>moldau.analytics</module.name>
    <!-- It is no library. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-http</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId></dependency>
    <dependency><groupId>com.maxmind.db</groupId><artifactId>maxmind-db</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-util</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

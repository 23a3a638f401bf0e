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
  <artifactId>moldau-console</artifactId>
  <name>moldau-console</name>
  <description>The web console: its pages and their API.</description>

  <properties>
    <module.name>moldau.console</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-http</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

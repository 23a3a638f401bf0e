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
  <artifactId>moldau-apply</artifactId>
  <name>moldau-apply</name>
  <description>Brings a cluster to what a YAML file says, and exports that file.</description>

  <properties>
    <module.name>moldau.apply</module.name>
    <fuzz.class>moldau.apply.Fuzzing</fuzz.class>
    <fuzz.skip>false</fuzz.skip>
    <!-- It is no library. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-state</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><classifier>sim</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

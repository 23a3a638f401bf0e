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
  <artifactId>moldau-test</artifactId>
  <name>moldau-test</name>
  <description>A real node in the process of a test, with a clock to set and faults to order; for JUnit and Spring.</description>

  <properties>
    <module.name>moldau.test</module.name>
    <backport.skip>false</backport.skip>
    <older.java.skip>false</older.java.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-state</artifactId></dependency>
    <dependency>
      <groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId>
      <!-- How a program logs is its own choice. -->
      <exclusions><exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>

    <!-- Who uses the extension or Spring's broker has these already; nobody else needs them. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId>
      <version>${spring-kafka.version}</version><scope>provided</scope>
    </dependency>

    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>
      <version>${spring-kafka.version}</version><scope>test</scope>
    </dependency>
  </dependencies>
</project>

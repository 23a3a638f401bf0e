<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau-swap</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>moldau-swap-trials</artifactId>
  <name>moldau-swap-trials</name>
  <description>Programs that are compiled against Apache's jars, on ours.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <!-- Apache's come first: the tests are compiled against them, and start their programs without them. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-streams-test-utils</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

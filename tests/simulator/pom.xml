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
  <artifactId>moldau-simulator</artifactId>
  <name>moldau-simulator</name>
  <description>Whole clusters in one thread, under virtual time and with faults.</description>

  <properties>
    <!-- It is no library. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><classifier>sim</classifier></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-log</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-replication</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-state</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <!-- Some mutants patch the planner, and a test compiles each of them. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <simulation.seeds>${simulation.seeds}</simulation.seeds>
            <simulation.from>${simulation.from}</simulation.from>
            <simulation.mutants>${simulation.mutants}</simulation.mutants>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

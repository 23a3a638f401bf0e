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
  <artifactId>moldau-sql</artifactId>
  <name>moldau-sql</name>
  <description>Runs DuckDB's SQL over topics.</description>

  <properties>
    <module.name>moldau.sql</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- Only `moldau sql` and `moldau table` have it on their class paths, from lib/sql. -->
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>

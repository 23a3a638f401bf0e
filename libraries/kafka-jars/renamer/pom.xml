<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau-swap</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>moldau-swap-renamer</artifactId>
  <name>moldau-swap-renamer</name>
  <description>Build time only: gives our compiled classes Apache's names.</description>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-schema</artifactId></dependency>
  </dependencies>
</project>

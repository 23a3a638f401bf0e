<?xml version="1.0" encoding="UTF-8"?>
<!-- Kstreamplify depends on Confluent's serdes, which are not in Maven Central. This application does not use them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.moldau</groupId><artifactId>moldau-frameworks-trial</artifactId><version>0</version></parent>
  <artifactId>kstreamplify</artifactId>

  <dependencies>
    <dependency>
      <groupId>com.michelin</groupId><artifactId>kstreamplify-core</artifactId><version>1.0.1</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.20.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<!-- Downloads Apache Kafka with MirrorMaker 2, which `moldau race` does not fetch by itself.
     This is no module of the build and has no parent, so that it gets the versions that Apache chose. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.moldau</groupId>
  <artifactId>moldau-peers</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <properties>
    <!-- MirrorMaker 4.4.0 is not in every Maven repository, and this one does not run on the jars of 4.4.0. -->
    <kafka.version>4.3.1</kafka.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-mirror</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>

  <build>
    <defaultGoal>dependency:copy-dependencies</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <outputDirectory>${project.basedir}/../target/peers</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

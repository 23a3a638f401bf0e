<?xml version="1.0" encoding="UTF-8"?>
<!-- Downloads Apache Kafka with ZooKeeper, for LeaveZooKeeperRecipe.
     This is no module of the build and has no parent, so that it gets the versions that Apache chose. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.moldau</groupId>
  <artifactId>moldau-zookeeper</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <properties>
    <kafka.version>2.8.2</kafka.version>
    <scala.version>2.13</scala.version>
    <directory>${project.basedir}/../../../target/zookeeper/${kafka.version}</directory>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_${scala.version}</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>

  <build>
    <defaultGoal>dependency:copy-dependencies</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <outputDirectory>${directory}</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- This release has no build for Scala 2.13, and its own ZooKeeper does not run on Java 17. -->
    <profile>
      <id>oldest</id>
      <activation><property><name>kafka.version</name><value>2.1.1</value></property></activation>
      <properties><scala.version>2.12</scala.version></properties>
      <dependencies>
        <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.5.9</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau-swap</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>moldau-kafka-streams-test-utils</artifactId>
  <name>moldau-kafka-streams-test-utils</name>
  <description>In the place of org.apache.kafka:kafka-streams-test-utils.</description>

  <properties>
    <module.name>moldau.kafka.streams.test.utils</module.name>
    <maven.source.skip>false</maven.source.skip>
    <sources.jars>../../streams-test/target/moldau-streams-test-${project.version}-sources.jar</sources.jars>
    <backport.skip>false</backport.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-streams</artifactId><version>${project.version}</version></dependency>
    <!-- Build time only: the jar holds their classes under other names. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams-test</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-swap-renamer</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>rename</id>
            <phase>generate-resources</phase>
            <configuration>
              <arguments combine.children="append">
                <classpath>
                  <dependency>dev.moldau:moldau-streams-test</dependency>
                </classpath>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

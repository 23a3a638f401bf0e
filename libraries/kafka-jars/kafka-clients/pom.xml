<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau-swap</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>moldau-kafka-clients</artifactId>
  <name>moldau-kafka-clients</name>
  <description>In the place of org.apache.kafka:kafka-clients.</description>

  <properties>
    <module.name>moldau.kafka.clients</module.name>
    <maven.source.skip>false</maven.source.skip>
    <sources.jars>../../../core/base/target/moldau-base-${project.version}-sources.jar${path.separator}../../../core/wire/target/moldau-wire-${project.version}-sources.jar${path.separator}../../client/target/moldau-client-${project.version}-sources.jar</sources.jars>
    <backport.skip>false</backport.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><scope>runtime</scope></dependency>
    <!-- Build time only: the jar holds their classes under other names. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId><scope>provided</scope></dependency>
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
                  <dependency>dev.moldau:moldau-base</dependency>
                  <dependency>dev.moldau:moldau-wire</dependency>
                  <dependency>dev.moldau:moldau-client</dependency>
                </classpath>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

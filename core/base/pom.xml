<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>moldau-base</artifactId>
  <name>moldau-base</name>
  <description>The machine we run on as a few interfaces: time, chance, disk, network, loops.</description>

  <properties>
    <fuzz.class>moldau.base.Fuzzing</fuzz.class>
    <fuzz.skip>false</fuzz.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The jar that programs get has no simulated machine in it. Tests take that by the classifier `sim`. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <excludes><exclude>moldau/base/sim/**</exclude></excludes>
            </configuration>
          </execution>
          <execution>
            <id>simulated-machine</id>
            <phase>package</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>sim</classifier>
              <includes><include>moldau/base/sim/**</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

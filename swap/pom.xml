<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>moldau-swap</artifactId>
  <name>moldau-swap</name>
  <description>Our client and Streams under Apache's names, to be put in the place of Apache's jars.</description>
  <packaging>pom</packaging>

  <modules>
    <module>renamer</module>
    <module>kafka-clients</module>
    <module>kafka-streams</module>
    <module>kafka-streams-test-utils</module>
    <module>plugins</module>
    <module>trials</module>
  </modules>

  <properties>
    <!-- Its jars are made of the classes of others, whose sources and javadoc have other names. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <executions>
            <execution>
              <!-- A module that wants it gives the phase, and appends the class path of those that it is made of. -->
              <id>rename</id>
              <goals><goal>exec</goal></goals>
              <configuration>
                <executable>java</executable>
                <classpathScope>compile</classpathScope>
                <arguments>
                  <argument>-XX:TieredStopAtLevel=1</argument>
                  <argument>-XX:+UseSerialGC</argument>
                  <argument>-classpath</argument>
                  <classpath>
                    <dependency>dev.moldau:moldau-swap-renamer</dependency>
                  </classpath>
                  <argument>moldau.swap.renamer.Renamer</argument>
                  <argument>${project.build.outputDirectory}</argument>
                </arguments>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <skipIfEmpty>true</skipIfEmpty>
            <archive>
              <!-- The metric commit-id tells this version. -->
              <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
            </archive>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>

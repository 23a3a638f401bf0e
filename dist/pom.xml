<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>moldau-dist</artifactId>
  <packaging>pom</packaging>
  <name>moldau-dist</name>
  <description>What is installed on a machine without sources: archives, a Debian package, an image, a Helm chart, a repository.</description>

  <properties>
    <!-- The steps of dist/pack; all without any. -->
    <packages/>
  </properties>

  <dependencies>
    <!-- They make this the last thing that is built; the files are taken from their folders. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-cli</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-plugins</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams-test</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-streams-test-utils</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-bom</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- This jar has the standard text of every license, for the bundled jars that have none. It is not packaged. -->
            <id>license-texts</id>
            <phase>prepare-package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.spdx</groupId><artifactId>java-spdx-library</artifactId><version>2.0.5</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>archive.xml</descriptor></descriptors>
              <finalName>moldau-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <outputDirectory>${project.basedir}/../target</outputDirectory>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>bash</executable>
              <commandlineArgs>pack ${packages}</commandlineArgs>
              <environmentVariables><MAVEN_REPOSITORY>${settings.localRepository}</MAVEN_REPOSITORY></environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

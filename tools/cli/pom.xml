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
  <artifactId>moldau-cli</artifactId>
  <name>moldau-cli</name>
  <description>The moldau command, one file per command, and Kafka's script names.</description>

  <properties>
    <module.name>moldau.cli</module.name>
    <fuzz.class>moldau.cli.Fuzzing</fuzz.class>
    <fuzz.skip>false</fuzz.skip>
    <!-- It is no library. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-log</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-sql</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-http</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-server</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-analytics</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-apply</artifactId></dependency>
    <!-- Built with the others, and not on the class path: it puts its jars into lib/s3. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-s3</artifactId><scope>provided</scope></dependency>
    <!-- Only `moldau table` has it on its class path: it puts its jars into lib/tables. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-tables</artifactId><scope>provided</scope></dependency>
    <!-- Only `moldau sql` and `moldau table` have it on their class paths: it is copied to lib/sql. -->
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><classifier>sim</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>moldau-cli</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>../race/src/main/resources</directory></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- After an update of a library, its earlier jar would be loaded and packed beside the new one. -->
            <id>earlier-libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/dist/lib</directory>
                  <includes><include>*.jar</include></includes>
                  <excludes><exclude>moldau-*.jar</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The benchmark has a directory of its own, but it is a command and so part of this jar. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>race</id>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>../race/src/main/java</source></sources></configuration>
          </execution>
          <execution>
            <id>race-tests</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>../race/src/test/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- What ./moldau runs: one jar whose manifest names all others beside it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>moldau.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
              <useBaseVersion>true</useBaseVersion>
            </configuration>
          </execution>
          <execution>
            <id>sql</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>duckdb_jdbc</includeArtifactIds>
              <outputDirectory>${project.build.directory}/dist/lib/sql</outputDirectory>
              <!-- All jars of the directory are loaded, so a new version has to replace the old one. -->
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

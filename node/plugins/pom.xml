<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.moldau</groupId>
    <artifactId>moldau-swap</artifactId>
    <version>${revision}</version>
    <relativePath>../../libraries/kafka-jars/pom.xml</relativePath>
  </parent>
  <artifactId>moldau-plugins</artifactId>
  <name>moldau-plugins</name>
  <description>Lets a node run plug-ins that are written against Apache Kafka's interfaces.</description>

  <properties>
    <module.name>moldau.plugins</module.name>
    <!-- Where ./moldau and the archive have it: beside the node's jars, and on no class path. -->
    <adapter.folder>${project.basedir}/../../tools/cli/target/dist/lib/adapter</adapter.folder>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-kafka-clients</artifactId><version>${project.version}</version></dependency>
    <!-- Brings the broker, and has this built after what may clean the folder above. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-cli</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>moldau-plugins</finalName>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- It is published with its sources. The parent's property for that would also rename them. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <configuration><skipSource>false</skipSource></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${adapter.folder}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>apaches-names</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>moldau-kafka-clients</includeArtifactIds>
              <outputDirectory>${adapter.folder}</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteSnapshots>true</overWriteSnapshots>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
          <execution>
            <!-- The tests compile their plug-ins against it. It is no dependency: our classes have the same names. -->
            <id>apaches-jar</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version>
                  <destFileName>apache-kafka-clients.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- This module is built after all others that ./moldau needs. -->
      <id>launcher</id>
      <activation><os><family>unix</family></os></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>build-ended</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>bash</executable>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}/.mvn/mark-build</argument>
                    <argument>ended</argument>
                    <argument>${maven.build.timestamp}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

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
  <artifactId>moldau-base</artifactId>
  <name>moldau-base</name>
  <description>The machine we run on as a few interfaces: time, chance, disk, network, loops.</description>

  <properties>
    <module.name>moldau.base</module.name>
    <fuzz.class>moldau.base.Fuzzing</fuzz.class>
    <fuzz.skip>false</fuzz.skip>
    <backport.skip>false</backport.skip>
    <older.java.skip>false</older.java.skip>
  </properties>

  <dependencies>
    <!-- Build time only: rewrites the libraries' jars for Java 17. -->
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-schema</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <!-- Writes the version into MoldauVersion.txt. -->
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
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

  <profiles>
    <profile>
      <id>older-java</id>
      <activation><property><name>older.java</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- The libraries' tests use it. -->
                <id>backport-simulated-machine</id>
                <phase>pre-integration-test</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.program}</executable>
                  <classpathScope>compile</classpathScope>
                  <arguments>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>-classpath</argument>
                    <argument>${backport.classes}</argument>
                    <argument>moldau.schema.backport.Backport</argument>
                    <argument>${backport.package}</argument>
                    <classpath/>
                    <argument>${project.build.directory}/${project.build.finalName}-sim.jar</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>older-java</id>
                <configuration>
                  <additionalClasspathElements>
                    <element>${project.build.directory}/${project.build.finalName}-sim.jar</element>
                  </additionalClasspathElements>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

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
  <artifactId>moldau-swap</artifactId>
  <name>moldau-swap</name>
  <description>Our client and Streams under Apache's names, to be put in the place of Apache's jars.</description>
  <packaging>pom</packaging>

  <modules>
    <module>renamer</module>
    <module>kafka-clients</module>
    <module>kafka-streams</module>
    <module>kafka-streams-test-utils</module>
    <module>trials</module>
  </modules>

  <properties>
    <!-- A module that is a library skips no more, and names the jars of the sources that it is made of. -->
    <maven.source.skip>true</maven.source.skip>
    <sources.jars/>
    <sources.folder>${project.build.directory}/renamed-sources</sources.folder>
    <backport.package>moldau.swap.base.backport</backport.package>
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
                <executable>${java.program}</executable>
                <classpathScope>compile</classpathScope>
                <arguments>
                  <argument>-XX:TieredStopAtLevel=1</argument>
                  <argument>-XX:+UseSerialGC</argument>
                  <argument>-classpath</argument>
                  <classpath>
                    <dependency>dev.moldau:moldau-swap-renamer</dependency>
                    <dependency>dev.moldau:moldau-schema</dependency>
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
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>rename-sources</id>
                <phase>prepare-package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${maven.source.skip}</skip>
                  <executable>${java.program}</executable>
                  <classpathScope>compile</classpathScope>
                  <arguments>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>-classpath</argument>
                    <classpath>
                      <dependency>dev.moldau:moldau-swap-renamer</dependency>
                      <dependency>dev.moldau:moldau-schema</dependency>
                    </classpath>
                    <argument>moldau.swap.renamer.Renamer</argument>
                    <argument>${sources.folder}</argument>
                    <argument>${sources.jars}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- After the compiler, which is not to see them. -->
                <id>renamed-sources</id>
                <phase>prepare-package</phase>
                <goals><goal>add-source</goal></goals>
                <configuration>
                  <sources><source>${sources.folder}</source></sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- From below the roots the tool does not find the machinery's sources, which would need all their libraries. -->
              <sourcepath>${sources.folder}/org;${project.build.sourceDirectory}/org</sourcepath>
              <sourceFileIncludes><sourceFileInclude>**/*.java</sourceFileInclude></sourceFileIncludes>
              <sourceFileExcludes><sourceFileExclude>**/internals/**</sourceFileExclude></sourceFileExcludes>
              <!-- It takes the machinery's classes in their place. -->
              <additionalDependencies>
                <additionalDependency><groupId>dev.moldau</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version></additionalDependency>
              </additionalDependencies>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

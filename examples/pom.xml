<?xml version="1.0" encoding="UTF-8"?>
<!-- A project to copy. Test it with `mvn test`, and run a program with `mvn -q compile exec:exec -Dprogram=PageViews`. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <program>OrderProducer</program>
    <brokers>localhost:9092</brokers>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.moldau</groupId>
        <artifactId>moldau-bom</artifactId>
        <version>1.0.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams</artifactId></dependency>
    <!-- Streams needs RocksDB for stores on disk. -->
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><scope>runtime</scope></dependency>
    <!-- Without a backend for SLF4J, you would see no warnings. -->
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version><scope>runtime</scope>
    </dependency>

    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The sources lie beside this file, where `moldau run` takes them too. When you move them to src/main/java and
         src/test/java, remove these two lines and the compiler's configuration. -->
    <sourceDirectory>.</sourceDirectory>
    <testSourceDirectory>.</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- ParallelSpeedup is a benchmark, and needs Java 25. -->
          <excludes><exclude>*Test.java</exclude><exclude>ParallelSpeedup.java</exclude></excludes>
          <testIncludes><testInclude>*Test.java</testInclude></testIncludes>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <commandlineArgs>-classpath %classpath ${program} ${brokers}</commandlineArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<!-- Programs on the registry and REST proxy clients of others, each with a class path of its own, for
     RegistryClientsTest: mvn -f tests/system/src/test/serializers -Papicurio2 compile -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.moldau</groupId>
  <artifactId>moldau-serializers-trial</artifactId>
  <version>0</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <avro.version>1.12.0</avro.version>
    <program>apicurio</program>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.9.1</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${program}</sourceDirectory>
    <directory>${project.basedir}/../../../target/serializers/${client}</directory>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin>
        <groupId>org.apache.avro</groupId><artifactId>avro-maven-plugin</artifactId><version>${avro.version}</version>
        <executions>
          <execution>
            <goals><goal>schema</goal></goals>
            <configuration><sourceDirectory>${project.basedir}</sourceDirectory></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions><execution><phase>compile</phase><goals><goal>copy-dependencies</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>apicurio2</id>
      <properties><client>apicurio2</client></properties>
      <dependencies>
        <dependency><groupId>io.apicurio</groupId><artifactId>apicurio-registry-serdes-avro-serde</artifactId><version>2.6.13.Final</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>apicurio3</id>
      <properties><client>apicurio3</client></properties>
      <dependencies>
        <dependency><groupId>io.apicurio</groupId><artifactId>apicurio-registry-avro-serde-kafka</artifactId><version>3.1.7</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Confluent's client is not on Maven Central by itself, but within this jar of Flink's. -->
      <id>confluent</id>
      <properties><client>confluent</client><program>confluent</program></properties>
      <dependencies>
        <dependency><groupId>org.apache.flink</groupId><artifactId>flink-sql-avro-confluent-registry</artifactId><version>1.20.0</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- RADAR-base's client of the REST proxy's API v2. -->
      <id>radar</id>
      <properties><client>radar</client><program>radar</program></properties>
      <dependencies>
        <dependency><groupId>org.radarbase</groupId><artifactId>radar-commons</artifactId><version>0.15.0</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

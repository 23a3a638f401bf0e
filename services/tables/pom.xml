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
  <artifactId>moldau-tables</artifactId>
  <name>moldau-tables</name>
  <description>Keeps topics as Iceberg tables. Its jars lie apart from the others, in lib/tables.</description>

  <properties>
    <module.name>moldau.tables</module.name>
    <part.directory>${project.basedir}/../../tools/cli/target/dist/lib/tables</part.directory>
    <!-- It is no library. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-aws</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>kms</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${part.directory}</outputDirectory></configuration>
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
              <outputDirectory>${part.directory}</outputDirectory>
              <!-- All jars of the folder are loaded, so a new version has to take the place of the old one. -->
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

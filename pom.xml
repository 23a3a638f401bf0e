<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.moldau</groupId>
  <artifactId>moldau</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Moldau</name>
  <description>Event streaming: what Apache Kafka is, written anew in Java.</description>
  <url>${publisher.site}</url>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <developers>
    <developer>
      <name>${publisher.name}</name>
      <email>${publisher.email}</email>
    </developer>
  </developers>

  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false"
       child.scm.url.inherit.append.path="false">
    <connection>scm:git:${publisher.git}</connection>
    <developerConnection>scm:git:${publisher.git}</developerConnection>
    <url>${publisher.git}</url>
  </scm>

  <modules>
    <module>core/codegen</module>
    <module>core/base</module>
    <module>core/wire</module>
    <module>node/log</module>
    <module>node/s3</module>
    <module>node/replication</module>
    <module>node/state</module>
    <module>node/broker</module>
    <module>libraries/client</module>
    <module>libraries/streams</module>
    <module>libraries/streams-test</module>
    <module>services/records</module>
    <module>services/sql</module>
    <module>services/registry</module>
    <module>services/http</module>
    <module>services/operations</module>
    <module>services/console</module>
    <module>services/proxy</module>
    <module>services/tables</module>
    <module>node/server</module>
    <module>libraries/embedded</module>
    <module>tools/analytics</module>
    <module>tools/apply</module>
    <module>tools/cli</module>
    <module>tests/simulator</module>
    <module>tests/system</module>
    <module>libraries/kafka-jars</module>
    <module>node/plugins</module>
    <module>tests/apache</module>
    <module>libraries/bom</module>
  </modules>

  <properties>
    <!-- Moldau's version. After you change it, run .ci/write-docs, which writes it into the manual and the chart. -->
    <revision>1.0.0</revision>

    <!-- Whoever publishes to Maven Central fills these in: docs/internals/packages.md. -->
    <publisher.name/>
    <publisher.email/>
    <publisher.site/>
    <publisher.git/>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The files in a jar get this date, so that two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <!-- Build steps start this program, because the `java` on the PATH may be older. -->
    <java.program>${java.home}/bin/java</java.program>

    <!-- What we stand on: docs/internals/decisions names each choice. -->
    <zstd.version>1.6.0-3</zstd.version>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <maxmind-db.version>4.2.0</maxmind-db.version>
    <re2j.version>1.9</re2j.version>
    <!-- This is Apache Kafka's version: groups store its hashes. -->
    <hash4j.version>0.22.0</hash4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jackson.version>3.3.1</jackson.version>
    <jetty.version>12.1.16</jetty.version>
    <nimbus-jose.version>10.11.2</nimbus-jose.version>
    <nimbus-oidc.version>11.39.1</nimbus-oidc.version>
    <avro.version>1.12.2</avro.version>
    <!-- Later versions need Jackson 3, and Avro brings Jackson 2. -->
    <json-schema.version>2.0.8</json-schema.version>
    <squareup-wire.version>7.2.2</squareup-wire.version>
    <protobuf.version>4.37.1</protobuf.version>
    <google-common-protos.version>2.85.0</google-common-protos.version>
    <gson.version>2.15.0</gson.version>
    <msgpack.version>0.9.15</msgpack.version>
    <!-- Later versions withdraw the lenient reading of misplaced quotes, which imports rely on. -->
    <fastcsv.version>4.3.0</fastcsv.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <duckdb.version>2.0.1.0</duckdb.version>
    <iceberg.version>1.12.0</iceberg.version>
    <!-- The release that iceberg-core is built for. -->
    <roaringbitmap.version>1.6.23</roaringbitmap.version>
    <commons-io.version>2.22.0</commons-io.version>
    <!-- This is Apache Kafka's version: programs' RocksDBConfigSetters link to it, and a downgrade must open the stores. -->
    <rocksdb.version>10.1.3</rocksdb.version>
    <!-- 2.61 repeats a refusal of credentials after its cause is gone, which BucketCredentialsTest shows. -->
    <awssdk.version>2.59.7</awssdk.version>
    <s3proxy.version>2.6.0</s3proxy.version>
    <junit.version>6.1.3</junit.version>
    <kerby.version>2.1.2</kerby.version>
    <archunit.version>1.5.1</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <spring-kafka.version>4.2.1</spring-kafka.version>
    <kafka.version>4.4.0</kafka.version>

    <!-- A module whose jar must run on Java 17 skips no more. If its tests run there too, it also sets the second. -->
    <backport.skip>true</backport.skip>
    <older.java.skip>true</older.java.skip>
    <backport.package>moldau.base.backport</backport.package>
    <!-- Every such module builds on core/base, which is built after these classes. -->
    <backport.classes>${maven.multiModuleProjectDirectory}/core/codegen/target/classes</backport.classes>

    <!-- A module with a jar for others gives the name that Java would derive from the jar's file name. -->
    <module.name/>

    <!-- A module whose tests have a class Fuzzing names it and skips no more. -->
    <fuzz.skip>true</fuzz.skip>
    <fuzz.class/>
    <fuzz.decoder/>
    <fuzz.seconds>60</fuzz.seconds>
    <torture.rounds>1</torture.rounds>
    <bank.kills>2</bank.kills>
    <!-- A build injects the same faults each time. If a seed is not a number, the test takes it from the clock. -->
    <torture.seed>1</torture.seed>
    <bank.seed>1</bank.seed>
    <failover.rounds>none</failover.rounds>
    <simulation.seeds>4</simulation.seeds>
    <simulation.from>20480</simulation.from>
    <simulation.mutants>false</simulation.mutants>

    <!-- Tests with JUnit's tag `long` are left to -Plong, and to whoever names them by -Dtest. -->
    <excludedGroups>long</excludedGroups>
    <!-- Tests with the tag `sampled` try only some of their seeds, except with -Plong or -Dtest. -->
    <moldau.sample>true</moldau.sample>
    <!-- The same, for their second run with -Dolder.java. -->
    <older.java.sample>true</older.java.sample>
    <!-- A test that hangs fails, and the build goes on. -->
    <test.minutes>8</test.minutes>
    <!-- .ci/coverage puts JaCoCo here. -->
    <test.agent/>
    <surefire.args>-ea -Dmoldau.checks=all -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</surefire.args>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-schema</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-base</artifactId><version>${project.version}</version><classifier>sim</classifier></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-log</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-broker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-streams-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-records</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-sql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-proxy</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-tables</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-analytics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-apply</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>com.maxmind.db</groupId><artifactId>maxmind-db</artifactId><version>${maxmind-db.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <!-- Apache Kafka's tools would bring an older version into the system tests, on which the console fails. -->
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-util</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jose.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus-oidc.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId><version>${awssdk.version}</version></dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${awssdk.version}</version>
        <!-- Only the blocking client is used. -->
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${awssdk.version}</version>
        <!-- Only the blocking client is used. -->
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version>
        <exclusions>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema.version}</version>
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId><version>${squareup-wire.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
          <exclusion><groupId>com.palantir.javapoet</groupId><artifactId>javapoet</artifactId></exclusion>
          <exclusion><groupId>com.squareup</groupId><artifactId>kotlinpoet-jvm</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency>
        <groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId><version>${google-common-protos.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${protobuf.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId><version>${jackson.version}</version>
        <exclusions>
          <exclusion><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></exclusion>
          <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Protobuf's JSON would bring one of 2021 to the programs that have a node in them. -->
      <dependency>
        <groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.msgpack</groupId><artifactId>msgpack-core</artifactId><version>${msgpack.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><version>${duckdb.version}</version></dependency>
      <dependency>
        <groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId><version>${iceberg.version}</version>
        <!-- The schema registry brings Avro and Jackson, and the annotations are not needed at runtime. -->
        <exclusions>
          <exclusion><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></exclusion>
          <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
          <exclusion><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></exclusion>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.iceberg</groupId><artifactId>iceberg-aws</artifactId><version>${iceberg.version}</version>
        <!-- Only its signer of REST requests is used. That needs iceberg-core, the jars of lib/s3, and the next two. -->
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>kms</artifactId><version>${awssdk.version}</version>
        <!-- The settings of Iceberg's signer have constants of this module, whose client is never made. -->
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Iceberg's signer reads a request's body with it, and does not declare that. -->
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaringbitmap.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency>
        <groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><version>${kerby.version}</version>
        <exclusions>
          <exclusion><groupId>org.jboss.xnio</groupId><artifactId>xnio-api</artifactId></exclusion>
          <exclusion><groupId>org.jline</groupId><artifactId>jline</artifactId></exclusion>
          <exclusion><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version></dependency>

      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Class paths and packages take all jars of a directory, so the jars of another version must go.
                 So must the Javadoc, which only some builds renew. -->
            <id>other-versions</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>moldau-*.jar</include>
                    <include>moldau-*.tar.gz*</include>
                    <include>dist/lib/moldau-*-*.jar</include>
                    <include>dist/lib/s3/moldau-*.jar</include>
                    <include>dist/lib/tables/moldau-*.jar</include>
                  </includes>
                  <excludes>
                    <exclude>**/*-${project.version}.jar</exclude>
                    <exclude>**/*-${project.version}-sim.jar</exclude>
                    <exclude>**/*-${project.version}-sources.jar</exclude>
                    <exclude>**/*-${project.version}.tar.gz*</exclude>
                  </excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Other projects cannot resolve the property in our version, so the POM that they get has its value. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
          <flattenedPomFilename>published.pom</flattenedPomFilename>
        </configuration>
        <executions>
          <execution>
            <id>published-pom</id>
            <phase>prepare-package</phase>
            <goals><goal>flatten</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>versions</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven must run on JDK 25 or later. Set JAVA_HOME to one.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- docs/internals/decisions/0014-java-17-by-rewriting-classes.md -->
            <id>backport</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${backport.skip}</skip>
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
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.9.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.10.2</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <!-- The plugin always names the JDK that runs Maven. Only a manifest file can replace that entry. -->
              <manifestFile>${maven.multiModuleProjectDirectory}/.mvn/MANIFEST.MF</manifestFile>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-serial,-processing,-options,-this-escape,-cast,-restricted,-overloads</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <!-- The source alone: a test may use what it likes. -->
              <id>default-compile</id>
              <configuration>
                <failOnWarning>true</failOnWarning>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${surefire.args} ${test.agent} -Dmoldau.sample=${moldau.sample}</argLine>
            <!-- No test, and no node that a test starts, may ask a cloud's real metadata service. -->
            <environmentVariables><AWS_EC2_METADATA_DISABLED>true</AWS_EC2_METADATA_DISABLED></environmentVariables>
            <properties>
              <configurationParameters>junit.jupiter.execution.timeout.default=${test.minutes}m</configurationParameters>
            </properties>
            <trimStackTrace>false</trimStackTrace>
            <!-- Nodes say much: it stands in target/surefire-reports/<class>-output.txt. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- With its counterpart in node/plugins, this spares ./moldau a build of its own. -->
      <id>launcher</id>
      <activation><os><family>unix</family></os></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>build-began</id>
                <inherited>false</inherited>
                <phase>initialize</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>bash</executable>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}/.mvn/mark-build</argument>
                    <argument>began</argument>
                    <argument>${maven.build.timestamp}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pdist package -DskipTests: docs/get-started/install.md -->
      <id>dist</id>
      <modules><module>dist</module></modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pdist,publish package -DskipTests: the packages with the libraries' Javadoc, for dist/publish. -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- Maven's own plugin for Javadoc cannot read libraries/public-api.txt. -->
                <id>javadoc</id>
                <phase>prepare-package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>bash</executable>
                  <classpathScope>compile</classpathScope>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}/.ci/javadoc</argument>
                    <argument>${project.build.directory}/javadoc</argument>
                    <classpath/>
                    <argument>${project.build.sourceDirectory}</argument>
                    <argument>${project.build.directory}/renamed-sources</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <!-- Some modules write their main jar into the launcher's directory, where this one must not be. -->
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <classesDirectory>${project.build.directory}/javadoc</classesDirectory>
                  <skipIfEmpty>true</skipIfEmpty>
                  <archive><manifestEntries combine.self="override"/></archive>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Plong verify: what mvn verify leaves out, and nothing else. -->
      <id>long</id>
      <properties>
        <groups>long | sampled</groups>
        <moldau.sample>false</moldau.sample>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Dolder.java=JDK: also runs the libraries' tests, but for the long ones, on that JDK 17 or 21. -->
      <id>older-java</id>
      <activation><property><name>older.java</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- Tests are written in Java 25 too. -->
                <id>backport-tests</id>
                <phase>pre-integration-test</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${older.java.skip}</skip>
                  <executable>${java.program}</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>-classpath</argument>
                    <argument>${backport.classes}</argument>
                    <argument>moldau.schema.backport.Backport</argument>
                    <argument>${backport.package}</argument>
                    <classpath/>
                    <argument>${project.build.testOutputDirectory}</argument>
                    <argument>${project.build.directory}/older-java/test-classes</argument>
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
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <skip>${older.java.skip}</skip>
                  <jvm>${older.java}/bin/java</jvm>
                  <argLine>-ea -Dmoldau.checks=all -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dmoldau.sample=${older.java.sample}</argLine>
                  <classesDirectory>${project.build.directory}/${project.build.finalName}.jar</classesDirectory>
                  <testClassesDirectory>${project.build.directory}/older-java/test-classes</testClassesDirectory>
                  <groups>!long</groups>
                  <!-- These comparisons with Apache's Streams engine would take half of the time. -->
                  <excludes>
                    <exclude>**/twin/Random*Test</exclude>
                    <exclude>**/twin/EveryOperationTest</exclude>
                    <exclude>**/*$*</exclude>
                  </excludes>
                  <reportNameSuffix>older-java</reportNameSuffix>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <excludedGroups/>
        <moldau.sample>false</moldau.sample>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pkafka-tests [-Dkafka.tests=TopologyTest]: docs/internals/testing.md -->
      <id>kafka-tests</id>
      <properties>
        <test>ApacheSuiteTest</test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
      </properties>
      <build><defaultGoal>verify</defaultGoal></build>
    </profile>
    <profile>
      <!-- mvn -Ptorture -pl tests/system -am test [-Dtorture.rounds=100] [-Dtorture.seed=7]: docs/internals/testing.md -->
      <id>torture</id>
      <properties>
        <test>TortureTest,ReplacementTest,MixedQuorumTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <torture.rounds>100</torture.rounds>
        <torture.seed>random</torture.seed>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pbank -pl tests/system -am test [-Dbank.kills=20] [-Dbank.seed=7] -->
      <id>bank</id>
      <properties>
        <test>BankTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <bank.kills>20</bank.kills>
        <bank.seed>random</bank.seed>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pfailover -pl tests/system -am test [-Dfailover.rounds=10] [-Dfailover.make=APACHE]:
           docs/internals/testing.md -->
      <id>failover</id>
      <properties>
        <test>FailoverTimes</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <failover.rounds>10</failover.rounds>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pnightly -pl tests/simulator,tests/system -am test [-Dsimulation.seeds=20000] [-Dsimulation.from=1000000]:
           docs/internals/testing.md -->
      <id>nightly</id>
      <properties>
        <test>SwarmTest,MutantsTest,SimulationTest,Mixed*Test,ReplacementTest,TortureTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <torture.rounds>100</torture.rounds>
        <torture.seed>random</torture.seed>
        <simulation.seeds>20000</simulation.seeds>
        <simulation.from>1000000</simulation.from>
        <simulation.mutants>true</simulation.mutants>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pfuzz test-compile [-pl node/log -am] [-Dfuzz.decoder=epochs] [-Dfuzz.seconds=60]: docs/internals/testing.md -->
      <id>fuzz</id>
      <dependencies>
        <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>test-compile</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${fuzz.skip}</skip>
                  <executable>${java.program}</executable>
                  <classpathScope>test</classpathScope>
                  <workingDirectory>${project.build.directory}</workingDirectory>
                  <arguments>
                    <argument>-XX:+EnableDynamicAgentLoading</argument>
                    <argument>--enable-native-access=ALL-UNNAMED</argument>
                    <argument>--sun-misc-unsafe-memory-access=allow</argument>
                    <argument>-Xmx1g</argument>
                    <argument>-ea:moldau...</argument>
                    <argument>-Dfuzz.decoder=${fuzz.decoder}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>com.code_intelligence.jazzer.Jazzer</argument>
                    <argument>--target_class=${fuzz.class}</argument>
                    <argument>--instrumentation_includes=moldau.**</argument>
                    <argument>-max_total_time=${fuzz.seconds}</argument>
                    <argument>-timeout=30</argument>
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

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.moldau</groupId>
  <artifactId>moldau</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Moldau</name>
  <description>Event streaming: what Apache Kafka is, written anew in Java.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>schema</module>
    <module>base</module>
    <module>wire</module>
    <module>log</module>
    <module>s3</module>
    <module>replication</module>
    <module>state</module>
    <module>broker</module>
    <module>client</module>
    <module>streams</module>
    <module>streams-test</module>
    <module>console</module>
    <module>server</module>
    <module>test</module>
    <module>demo</module>
    <module>cli</module>
    <module>trials</module>
    <module>kafka-tests</module>
    <module>swap</module>
    <module><!-- It has no code. -->bom</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>

    <!-- What we stand on: docs/decisions names each choice. -->
    <zstd.version>1.5.7-28</zstd.version>
    <lz4.version>1.13.0</lz4.version>
    <snappy.version>1.1.10.12</snappy.version>
    <re2j.version>1.8</re2j.version>
    <hash4j.version>0.22.0</hash4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <jackson.version>3.3.0</jackson.version>
    <jetty.version>12.1.10</jetty.version>
    <rocksdb.version>10.1.3</rocksdb.version>
    <awssdk.version>2.59.7</awssdk.version>
    <junit.version>6.1.3</junit.version>
    <kerby.version>2.1.2</kerby.version>
    <archunit.version>1.5.0</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <spring-kafka.version>4.2.0</spring-kafka.version>
    <kafka.version>4.4.0</kafka.version>

    <!-- A module whose tests have a class Fuzzing names it and skips no more. -->
    <fuzz.skip>true</fuzz.skip>
    <fuzz.class/>
    <fuzz.decoder/>
    <fuzz.seconds>60</fuzz.seconds>
    <torture.rounds>1</torture.rounds>
    <bank.kills>2</bank.kills>
    <failover.rounds>none</failover.rounds>
    <simulation.seeds>4</simulation.seeds>
    <simulation.from>20480</simulation.from>
    <simulation.mutants>false</simulation.mutants>

    <!-- Tests with JUnit's tag `long` are left to -Plong, and to whoever names them by -Dtest. -->
    <excludedGroups>long</excludedGroups>
    <!-- A test that hangs fails, and the build goes on. -->
    <test.minutes>8</test.minutes>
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
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-demo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.moldau</groupId><artifactId>moldau-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${awssdk.version}</version></dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${awssdk.version}</version>
        <!-- It speaks HTTP by the JDK's own client. -->
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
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
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <!-- Not marked as safe beside other modules, but it only reads; .mvn/jvm.config spares the warning. -->
            <id>find-jdk-25</id>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration>
              <version>[25,)</version>
              <discoverToolchains>true</discoverToolchains>
              <!-- Else plugins that start `java` take the one on the PATH, which may be older. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.3</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <fork>true</fork>
            <compilerArgs>
              <!-- A run of javac is over before the second compiler's work would pay. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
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
          <version>3.6.1</version>
          <configuration>
            <argLine>${surefire.args}</argLine>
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
      <!-- mvn -Pdist package -DskipTests: docs/install.md -->
      <id>dist</id>
      <modules><module>dist</module></modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution><id>javadoc</id><goals><goal>jar</goal></goals></execution>
            </executions>
            <configuration>
              <!-- Machinery and generated messages are many pages that no program may rely on. -->
              <excludePackageNames>*.engine:*.engine.*:moldau.client.net:moldau.client.net.*:moldau.base.sim:moldau.wire.message:moldau.wire.record</excludePackageNames>
              <doclint>none</doclint>
              <additionalOptions>--no-fonts</additionalOptions>
              <detectOfflineLinks>false</detectOfflineLinks>
              <quiet>true</quiet>
              <use>false</use>
              <additionalJOptions>
                <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
              </additionalJOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Plong verify: what mvn verify leaves out, and nothing else. -->
      <id>long</id>
      <properties>
        <groups>long</groups>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pkafka-tests [-Dkafka.tests=TopologyTest]: docs/testing.md -->
      <id>kafka-tests</id>
      <properties>
        <test>ApacheSuiteTest</test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
      </properties>
      <build><defaultGoal>verify</defaultGoal></build>
    </profile>
    <profile>
      <!-- mvn -Ptorture -pl trials -am test [-Dtorture.rounds=100] [-Dtorture.seed=7]: CONTRIBUTING.md -->
      <id>torture</id>
      <properties>
        <test>TortureTest,ReplacementTest,MixedQuorumTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <torture.rounds>100</torture.rounds>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pbank -pl trials -am test [-Dbank.kills=20] [-Dbank.seed=7] -->
      <id>bank</id>
      <properties>
        <test>BankTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <bank.kills>20</bank.kills>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pfailover -pl trials -am test [-Dfailover.rounds=10] [-Dfailover.make=APACHE]: docs/testing.md -->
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
      <!-- mvn -Pnightly -pl trials -am test [-Dsimulation.seeds=20000] [-Dsimulation.from=1000000]: docs/testing.md -->
      <id>nightly</id>
      <properties>
        <test>SwarmTest,MutantsTest,SimulationTest,Mixed*Test,ReplacementTest,TortureTest</test>
        <excludedGroups/>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.minutes>600</test.minutes>
        <torture.rounds>100</torture.rounds>
        <simulation.seeds>20000</simulation.seeds>
        <simulation.from>1000000</simulation.from>
        <simulation.mutants>true</simulation.mutants>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pfuzz test-compile [-pl log -am] [-Dfuzz.decoder=epochs] [-Dfuzz.seconds=60]: CONTRIBUTING.md -->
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
                  <executable>java</executable>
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

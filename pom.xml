<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.corelink</groupId>
  <artifactId>corelink</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>CoreLink</name>
  <description>A dashboard and job queue for the GPUs on a LAN, which runs on every node</description>
  <!-- The documentation comes with the build and is read from there. -->
  <url>${project.baseUri}target/site/</url>
  <inceptionYear>2026</inceptionYear>
  <organization>
    <name>The CoreLink authors</name>
  </organization>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>corelink-gossip</module>
    <module>corelink-webapp</module>
    <module>corelink-host</module>
  </modules>

  <properties>
    <!-- The next release. Scheme X.YY.Z; Z rolls from 9 to the next YY. Builds before it also have their commit, see
         corelink-host/src/main/sh/version. -->
    <revision>0.03.4</revision>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Surefire's late @{argLine}; other plug-ins may append. -->
    <argLine/>
    <!-- Only this suite of corelink-host/src/test/suites.txt runs, unless -Dtest or -Dit.test names tests. -->
    <corelink.suite>quick</corelink.suite>
    <!-- palantir-java-format parses with the compiler's own parser. -->
    <formatter.exports>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</formatter.exports>
    <!-- See FormatCheck. "apply" also regenerates the tables in the manual. -->
    <corelink.format>changed</corelink.format>
    <!-- The JVM that runs the tests, in place of the toolchain's: ./verify gives one that runs them in a sandbox. -->
    <test.jvm/>
    <!-- The same for the benchmarks that ./verify runs. -->
    <benchmark.jvm>java</benchmark.jvm>
    <!-- Most tests end before the second compiler pays off. -->
    <test.jvm.options>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED</test.jvm.options>
    <!-- Outside the quick suite, the unit tests are long simulations, so ./verify turns it back on for them. -->
    <unit.jvm.options/>
    <!-- ./verify compiles and runs the tests of the modules beside each other, and skips those of the others. -->
    <maven.test.skip>false</maven.test.skip>
    <skipTests>false</skipTests>
    <skip.gossip.tests>${maven.test.skip}</skip.gossip.tests>
    <skip.webapp.tests>${maven.test.skip}</skip.webapp.tests>
    <!-- JVMs for the unit tests of a module. ./verify uses one when it runs the modules in parallel. -->
    <unit.forks>2</unit.forks>
    <!-- Heap of unit tests: a simulated cluster of 1,000 nodes takes most of a gigabyte. -->
    <corelink.test.heap>1g</corelink.test.heap>
    <!-- A test that takes longer hangs, and fails. -->
    <corelink.test.limit>20 m</corelink.test.limit>
    <corelink.cluster.nodes>64</corelink.cluster.nodes>
    <corelink.simulation.hours>6</corelink.simulation.hours>
    <corelink.simulation.nodes>128</corelink.simulation.nodes>
    <!-- How long each fuzz test runs in the profile "full". -->
    <corelink.fuzz.seconds>60</corelink.fuzz.seconds>
    <!-- For how long the LAN tests of gossip lose datagrams, or stop a node now and then. -->
    <corelink.disturbance.seconds>30</corelink.disturbance.seconds>
    <!-- How often a process that issues certificates is killed. -->
    <corelink.kills>12</corelink.kills>
    <!-- For how long they flood a node. -->
    <corelink.flood.seconds>12</corelink.flood.seconds>
    <!-- How many bad datagrams a node gets in each case. -->
    <corelink.bad.datagrams>100000</corelink.bad.datagrams>
    <!-- Members of the sealed cluster in one JVM: half of the CPU time of their start is for each other's signatures. -->
    <corelink.sealed.nodes>128</corelink.sealed.nodes>
    <!-- The sizes of StandstillIT and JobRecordsTrialIT. -->
    <corelink.invented.requests>20000</corelink.invented.requests>
    <corelink.trial.jobs>400</corelink.trial.jobs>

    <tomcat.version>11.0.30</tomcat.version>
    <mojarra.version>4.1.24</mojarra.version>
    <weld.version>6.0.5.Final</weld.version>
    <jandex.version>3.6.1</jandex.version>
    <primefaces.version>15.0.13</primefaces.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <atmosphere.version>4.0.76</atmosphere.version>
    <libpam4j.version>1.11</libpam4j.version>
    <jna.version>5.19.1</jna.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commonmark.version>0.33.0</commonmark.version>
    <commons-exec.version>1.6.0</commons-exec.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <jackson.version>3.3.1</jackson.version>
    <jspecify.version>1.0.1</jspecify.version>
    <slf4j.version>2.0.20</slf4j.version>
    <prometheus-metrics.version>1.10.0</prometheus-metrics.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <subethasmtp.version>7.2.2</subethasmtp.version>
    <!-- Later versions print a text into the log of every test run that is not about the tests. -->
    <jqwik.version>1.9.3</jqwik.version>
    <jazzer.version>0.30.0</jazzer.version>
    <archunit.version>1.5.1</archunit.version>
    <arquillian.version>1.10.2.Final</arquillian.version>
    <selenium.version>4.55.0</selenium.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <swagger-parser.version>2.1.49</swagger-parser.version>
    <jacoco.version>0.8.16</jacoco.version>
    <errorprone.version>2.54.0</errorprone.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <maven-enforcer.version>3.8.0</maven-enforcer.version>
    <maven-toolchains.version>3.3.0</maven-toolchains.version>
    <maven-resources.version>3.5.0</maven-resources.version>
    <maven-compiler.version>3.16.0</maven-compiler.version>
    <maven-jar.version>3.5.1</maven-jar.version>
    <surefire.version>3.7.0</surefire.version>
    <build-helper.version>3.9.1</build-helper.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <jandex-plugin.version>3.6.0</jandex-plugin.version>
    <maven-war.version>3.5.1</maven-war.version>
    <maven-dependency.version>3.11.0</maven-dependency.version>
    <maven-assembly.version>3.8.0</maven-assembly.version>
    <cyclonedx.version>2.9.3</cyclonedx.version>
    <maven-clean.version>3.5.0</maven-clean.version>
    <maven-install.version>3.2.0</maven-install.version>
    <maven-deploy.version>3.2.0</maven-deploy.version>
    <maven-site.version>3.22.0</maven-site.version>
    <versions-plugin.version>2.26.1</versions-plugin.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-exec</artifactId>
        <version>${commons-exec.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>${jazzer.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <!-- A plug-in of the compiler. -->
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_core</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module: null annotations. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>verify</defaultGoal>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>${maven-toolchains.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${maven-resources.version}</version>
          <configuration>
            <propertiesEncoding>UTF-8</propertiesEncoding>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler.version}</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <!-- "processing": Error Prone is a plug-in, so annotations without a processor are expected. -->
              <arg>-Xlint:-processing</arg>
              <!-- "classfile": annotations of libraries (Selenium's AutoService) whose classes they do not bring. -->
              <arg>-Xlint:-classfile</arg>
              <arg>-Werror</arg>
              <!-- A compiler ends before the JVM's second compiler pays off: half the CPU time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar.version}</version>
          <configuration>
            <archive>
              <manifestEntries>
                <!-- JNA and the foreign-function API call native code; JDK 25 warns without this. -->
                <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <!-- The simulation computes for minutes on all cores: with this collector a ninth less. -->
            <argLine>@{argLine} -Xmx${corelink.test.heap} -XX:+UseParallelGC --enable-native-access=ALL-UNNAMED</argLine>
            <!-- The default would also take TestNetworkIT and fixtures such as TestAccount. -->
            <includes>
              <include>**/*Test.java</include>
            </includes>
            <forkCount>${unit.forks}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <jvm>${test.jvm}</jvm>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${corelink.test.limit}</junit.jupiter.execution.timeout.default>
              <corelink.suite>${corelink.suite}</corelink.suite>
              <corelink.sources>${maven.multiModuleProjectDirectory}</corelink.sources>
              <jqwik.database>target/jqwik-database</jqwik.database>
              <!-- Ignores earlier failures. PropertySeeds replaces the random seed. -->
              <jqwik.failures.after.default>RANDOM_SEED</jqwik.failures.after.default>
              <jqwik.reporting.onlyfailures>true</jqwik.reporting.onlyfailures>
              <corelink.cluster.nodes>${corelink.cluster.nodes}</corelink.cluster.nodes>
              <corelink.simulation.hours>${corelink.simulation.hours}</corelink.simulation.hours>
              <corelink.simulation.nodes>${corelink.simulation.nodes}</corelink.simulation.nodes>
              <corelink.bad.datagrams>${corelink.bad.datagrams}</corelink.bad.datagrams>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>@{argLine} ${test.jvm.options}</argLine>
            <!-- By itself, Failsafe obeys only -DskipITs. -->
            <skipTests>${skipTests}</skipTests>
            <trimStackTrace>false</trimStackTrace>
            <jvm>${test.jvm}</jvm>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${corelink.test.limit}</junit.jupiter.execution.timeout.default>
              <corelink.suite>${corelink.suite}</corelink.suite>
              <corelink.sources>${maven.multiModuleProjectDirectory}</corelink.sources>
              <corelink.invented.requests>${corelink.invented.requests}</corelink.invented.requests>
              <corelink.trial.jobs>${corelink.trial.jobs}</corelink.trial.jobs>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>${versions-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>io.smallrye</groupId>
          <artifactId>jandex-maven-plugin</artifactId>
          <version>${jandex-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-war-plugin</artifactId>
          <version>${maven-war.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${maven-dependency.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>${maven-assembly.version}</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${maven-clean.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>${maven-install.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${maven-deploy.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>${maven-site.version}</version>
          <executions>
            <execution>
              <!-- Modules have no pages of their own, and need not be built for the site: see the plug-in below. -->
              <id>default-site</id>
              <phase>none</phase>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>CoreLink needs Maven 3.10 or later, but this is ${maven.version}. Install it, or use ./corelink or ./verify, which download it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Maven itself may run on JDK 17; everything of ours is compiled and tested by JDK 25. -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,26)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One site for all modules, of src/site: "mvn site". -->
        <artifactId>maven-site-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>default-site</id>
            <phase>site</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>adapt-site</id>
            <phase>site</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/corelink-host/src/main/sh/adapt-site</executable>
              <arguments>
                <argument>${project.reporting.outputDirectory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Everything that only tests need. A build with -Dmaven.test.skip, such as the first start, does not download it. -->
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
        </dependency>
        <dependency>
          <groupId>net.jqwik</groupId>
          <artifactId>jqwik</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <execution>
                <!-- Even if Maven runs on a JDK 25. Without a toolchain, "java" below would come from the PATH. -->
                <id>jdk-for-format</id>
                <inherited>false</inherited>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,26)</version>
                  <useJdk>Never</useJdk>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The format check of "mvn verify". This project comes first, so it fails early.
                 Maven itself may run on a JDK that can't parse Java 25. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <dependencies>
              <dependency>
                <groupId>com.palantir.javaformat</groupId>
                <artifactId>palantir-java-format</artifactId>
                <version>${palantir-java-format.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>format</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <includePluginDependencies>true</includePluginDependencies>
                  <commandlineArgs>-XX:+UseParallelGC ${formatter.exports} -classpath %classpath corelink-host/src/test/java/org/corelink/rules/FormatCheck.java ${corelink.format} ${palantir-java-format.version}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Compiles with Error Prone, which takes five times as long: "mvn -Perrorprone test-compile". It has its own output
           directory, because the compiler plug-in would skip classes that were compiled without it. -->
      <id>errorprone</id>
      <build>
        <directory>target/errorprone</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <!-- MixedMutabilityReturnType rejects an early "return List.of()" in a method that otherwise fills an ArrayList. -->
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:MixedMutabilityReturnType:OFF</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <corelink.suite/>
      </properties>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <corelink.suite/>
      </properties>
    </profile>
    <profile>
      <!-- For the option "coverage" of ./verify. See org.corelink.testing.Coverage. -->
      <id>coverage</id>
      <properties>
        <coverage.directory>${maven.multiModuleProjectDirectory}/target/coverage</coverage.directory>
        <argLine>"-javaagent:${coverage.directory}/org.jacoco.agent.jar=includes=org.corelink.*,output=none" "-Dcorelink.coverage=${coverage.directory}"</argLine>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <!-- Classes must not share a server. -->
                <reuseForks>false</reuseForks>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>jacoco</id>
                <configuration>
                  <outputDirectory>${coverage.directory}</outputDirectory>
                  <stripVersion>true</stripVersion>
                  <stripClassifier>true</stripClassifier>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.jacoco</groupId>
                      <artifactId>org.jacoco.agent</artifactId>
                      <version>${jacoco.version}</version>
                      <classifier>runtime</classifier>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.jacoco</groupId>
                      <artifactId>org.jacoco.cli</artifactId>
                      <version>${jacoco.version}</version>
                      <classifier>nodeps</classifier>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.jacoco</groupId>
                      <artifactId>org.jacoco.core</artifactId>
                      <version>${jacoco.version}</version>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Fuzzing, and the sizes of the endurance tests in a soak. -->
      <id>full</id>
      <properties>
        <corelink.test.limit>24 h</corelink.test.limit>
        <corelink.test.heap>6g</corelink.test.heap>
        <corelink.simulation.hours>24</corelink.simulation.hours>
        <corelink.simulation.nodes>1000</corelink.simulation.nodes>
        <corelink.disturbance.seconds>300</corelink.disturbance.seconds>
        <corelink.kills>200</corelink.kills>
        <corelink.flood.seconds>120</corelink.flood.seconds>
        <corelink.bad.datagrams>1000000</corelink.bad.datagrams>
        <corelink.sealed.nodes>254</corelink.sealed.nodes>
        <corelink.invented.requests>100000</corelink.invented.requests>
        <corelink.trial.jobs>2000</corelink.trial.jobs>
      </properties>
    </profile>
  </profiles>

  <reporting>
    <excludeDefaults>true</excludeDefaults>
  </reporting>
</project>

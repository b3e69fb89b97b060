<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.productify</groupId>
  <artifactId>productify-autoscaler</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>Productify Autoscaler</name>
  <description>Predictive autoscaling for HashiCorp Nomad, Docker Swarm and Kubernetes.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>control</module>
    <module>client</module>
    <module>optimizer/parent</module>
    <module>optimizer/core</module>
    <module>optimizer/adapters</module>
    <module>optimizer/wiring</module>
    <module>optimizer/simulation</module>
    <module>optimizer/tools</module>
    <module>optimizer/service</module>
    <module>optimizer</module>
    <module>strategy-plugin</module>
    <module>swarm</module>
    <module>kubernetes</module>
    <module>e2e</module>
    <module>bench</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- Libraries that more than one module uses; the Quarkus platform is imported by optimizer alone,
         because its gRPC and Netty are older than those of strategy-plugin. -->
    <quarkus.version>3.40.2.1</quarkus.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <wiremock.version>3.13.3</wiremock.version>
    <tablesaw.version>0.44.4</tablesaw.version>
    <ortools.version>9.15.6755</ortools.version>
    <!-- The profiles below choose it by the machine; -Dsolver.platform=linux-aarch64 builds for another one. -->
    <solver.platform>linux-x86-64</solver.platform>
    <gson.version>2.15.0</gson.version>
    <picocli.version>4.7.7</picocli.version>
    <commons-math.version>3.6.1</commons-math.version>
    <antrun.version>3.2.0</antrun.version>

    <!-- .ci/build sets -nowarn. -->
    <warnings.argument>-Werror</warnings.argument>

    <!-- Error Prone and NullAway take more than half of the time of compiling: only make test-all has them. Three
         checks are off: numerical kernels work on double[], and the records that carry them are never compared;
         immutability of enums would need annotations of the checker's; long templates read better with a name. -->
    <checker.argument>-Xplugin:ErrorProne -Xep:ArrayRecordComponent:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineFormatString:OFF -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.params.Parameter -XepOpt:NullAway:CustomInitializerAnnotations=org.junit.jupiter.params.BeforeParameterizedClassInvocation -XepOpt:NullAway:OnlyNullMarked=true</checker.argument>

    <!-- JVMs that run the scenarios of e2e at the same time; -Dtest.forks=1 runs one class after the other. -->
    <test.forks>3</test.forks>
    <!-- Tests end before the second compiler pays off; without it they take a third less time. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</test.jvm>

    <!-- Tests load classes faster without the verifier. The programs that they start keep it. -->
    <unverified>-XX:-PrintWarnings -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</unverified>

    <!-- Build tools. -->
    <compiler.plugin.version>3.16.0</compiler.plugin.version>
    <surefire.version>3.7.0</surefire.version>
    <spotless.version>3.12.0</spotless.version>
    <nullaway.version>0.14.4</nullaway.version>
    <errorprone.version>2.54.0</errorprone.version>
    <cyclonedx.version>2.9.3</cyclonedx.version>
    <google-java-format.version>2.0.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.google.ortools</groupId>
        <artifactId>ortools-java</artifactId>
        <version>${ortools.version}</version>
        <exclusions>
          <!-- Each platform's solver is 26 MB; the optimizer takes that of solver.platform alone. -->
          <exclusion>
            <groupId>com.google.ortools</groupId>
            <artifactId>ortools-linux-x86-64</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.ortools</groupId>
            <artifactId>ortools-linux-aarch64</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.ortools</groupId>
            <artifactId>ortools-darwin-x86-64</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.ortools</groupId>
            <artifactId>ortools-darwin-aarch64</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.ortools</groupId>
            <artifactId>ortools-win32-x86-64</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>tech.tablesaw</groupId>
        <artifactId>tablesaw-core</artifactId>
        <version>${tablesaw.version}</version>
        <exclusions>
          <!-- 14 MB to guess the encoding of a file; Tablesaw only gets text that is decoded. -->
          <exclusion>
            <groupId>com.ibm.icu</groupId>
            <artifactId>icu4j</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Only optimizer/service uses it, but its goals are also asked of the modules that are built along. -->
          <groupId>io.quarkus</groupId>
          <artifactId>quarkus-maven-plugin</artifactId>
          <version>${quarkus.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler.plugin.version}</version>
          <configuration>
            <release>${maven.compiler.release}</release>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <showDeprecation>true</showDeprecation>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options</arg>
              <arg>${warnings.argument}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>${checker.argument}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm} ${unverified}</argLine>
            <environmentVariables>
              <PRODUCTIFY_TEST_TIMEOUT_SECONDS>300</PRODUCTIFY_TEST_TIMEOUT_SECONDS>
            </environmentVariables>
            <systemPropertyVariables>
              <!-- The rules name libraries by their packages, so reading their classes would only take time. -->
              <archunit.classResolver>com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath</archunit.classResolver>
              <archunit.classResolver.args>java.time</archunit.classResolver.args>
              <sun.tools.attach.attachTimeout>300000</sun.tools.attach.attachTimeout>
            </systemPropertyVariables>
            <trimStackTrace>true</trimStackTrace>
            <failIfNoTests>false</failIfNoTests>
            <!-- Other modules are built along with the one whose test is named by -Dtest. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.version}</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format-check</id>
              <phase>validate</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- make test: only the tests that need no other program than Java, and are not slow. -->
      <id>quick</id>
      <properties>
        <excludedGroups>real-prometheus | real-postgresql | slow</excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- Runs tests on the classes that another build has compiled, and leaves those alone: see .ci/test. -->
      <id>compiled</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <protoc.skip>true</protoc.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <skip>true</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>linux-aarch64</id>
      <activation>
        <os>
          <name>linux</name>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <solver.platform>linux-aarch64</solver.platform>
      </properties>
    </profile>
    <profile>
      <id>darwin-aarch64</id>
      <activation>
        <os>
          <name>mac os x</name>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <solver.platform>darwin-aarch64</solver.platform>
      </properties>
    </profile>
    <profile>
      <id>darwin-x86-64</id>
      <activation>
        <os>
          <name>mac os x</name>
          <arch>x86_64</arch>
        </os>
      </activation>
      <properties>
        <solver.platform>darwin-x86-64</solver.platform>
      </properties>
    </profile>
    <profile>
      <!-- The list of what is shipped inside: target/bom.json; make sbom. Its plugin does nothing offline. -->
      <id>sbom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>${cyclonedx.version}</version>
            <executions>
              <execution>
                <id>dependency-list</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <outputFormat>json</outputFormat>
              <includeTestScope>false</includeTestScope>
              <includeProvidedScope>false</includeProvidedScope>
              <includeSystemScope>false</includeSystemScope>
              <includeBomSerialNumber>false</includeBomSerialNumber>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

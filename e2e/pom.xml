<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.productify</groupId>
    <artifactId>productify-autoscaler</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>e2e</artifactId>
  <name>Productify end-to-end</name>
  <description>The tests against the real Nomad Autoscaler agent and the real Prometheus.</description>

  <properties>
    <!-- The tag of tests that wait for minutes of real time. -Dtests.thorough runs them too. -->
    <long.runs>nightly</long.runs>
    <grpc.version>1.86.0</grpc.version>
    <jackson.version>2.23.1</jackson.version>
    <selenium.version>4.55.0</selenium.version>
    <!-- The lists of dependencies are there with -Psbom alone. -->
    <excludedGroups>sbom</excludedGroups>
    <release.skip>false</release.skip>
    <swarm.skip>true</swarm.skip>
    <nomad.skip>true</nomad.skip>
    <kubernetes.skip>true</kubernetes.skip>
  </properties>

  <dependencies>
    <dependency>
      <!-- For the messages of the wire alone: the plugin itself is run as the process it ships. -->
      <groupId>io.productify</groupId>
      <artifactId>strategy-plugin</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Only so that it is built first. The optimizer runs as the process it ships. -->
      <groupId>io.productify</groupId>
      <artifactId>optimizer</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
      <version>5.39.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>4.4.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
      <version>2.26.4</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- To read a swarm. swarmctl itself runs as the process it ships. -->
      <groupId>io.productify</groupId>
      <artifactId>swarm</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Only so that it is built first. The controller runs as the process it ships. -->
      <groupId>io.productify</groupId>
      <artifactId>kubernetes</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
      <version>${grpc.version}</version>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <version>${grpc.version}</version>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
      <version>${grpc.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <version>${jackson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>${selenium.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The plugin's jar is new after every build, but only its protocol is used here. -->
          <useIncrementalCompilation>false</useIncrementalCompilation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Each test belongs to one of the executions, also with -Dtest=... -->
          <systemPropertyVariables>
            <productify.run-deadline>5m</productify.run-deadline>
            <productify.home>${project.basedir}/..</productify.home>
            <productify.work>${project.build.directory}/e2e/${surefire.forkNumber}</productify.work>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- The tests start dozens of optimizers, none of which runs for long. -->
            <OPTIMIZER_JAVA_OPTS>-Xms128m ${test.jvm}</OPTIMIZER_JAVA_OPTS>
            <!-- A missed deadline changes the answer, so none is in reach here. They are tested in virtual time,
                 and by the ShippedDeadlinesTest of each platform. -->
            <OPTIMIZER_TIMEOUT>5m</OPTIMIZER_TIMEOUT>
            <SWARMCTL_DOCKER_TIMEOUT>5m</SWARMCTL_DOCKER_TIMEOUT>
            <SWARMCTL_MAX_SAMPLE_AGE>5m</SWARMCTL_MAX_SAMPLE_AGE>
            <OPTIMIZER_BACKGROUND_FITS>false</OPTIMIZER_BACKGROUND_FITS>
            <OPTIMIZER_REQUEST_TIMEOUT_MS>300000</OPTIMIZER_REQUEST_TIMEOUT_MS>
            <OPTIMIZER_PROMETHEUS_TIMEOUT_MS>300000</OPTIMIZER_PROMETHEUS_TIMEOUT_MS>
            <OPTIMIZER_PROMETHEUS_BACKGROUND_TIMEOUT_MS>300000</OPTIMIZER_PROMETHEUS_BACKGROUND_TIMEOUT_MS>
            <QUARKUS_HTTP_IDLE_TIMEOUT>5M</QUARKUS_HTTP_IDLE_TIMEOUT>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <forkCount>${test.forks}</forkCount>
              <excludedGroups>${excludedGroups},${long.runs},quick,release,swarm,nomad,kubernetes</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>quick</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>quick</groups>
            </configuration>
          </execution>
          <execution>
            <!-- It installs the packages on a Debian of its own. -->
            <id>release</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>release</groups>
              <skip>${release.skip}</skip>
            </configuration>
          </execution>
          <execution>
            <!-- Real swarms, whose tests mostly wait, and so run side by side. With three swarms at once, a program may
                 take minutes to start on two slow cores. They need root: make e2e PLATFORM=swarm. -->
            <id>swarm</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>swarm</groups>
              <excludedGroups>${long.runs}</excludedGroups>
              <skip>${swarm.skip}</skip>
              <forkCount>2</forkCount>
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.default = concurrent
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 12
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
          <execution>
            <!-- Real control planes, whose tests mostly wait, and so run side by side: make e2e PLATFORM=kubernetes. -->
            <id>kubernetes</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>kubernetes</groups>
              <excludedGroups>${long.runs}</excludedGroups>
              <skip>${kubernetes.skip}</skip>
              <forkCount>3</forkCount>
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.default = concurrent
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 6
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
          <execution>
            <!-- One real Nomad, whose tests mostly wait, and so run side by side: make e2e PLATFORM=nomad. -->
            <id>nomad</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>nomad</groups>
              <excludedGroups>${long.runs}</excludedGroups>
              <skip>${nomad.skip}</skip>
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.default = concurrent
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 12
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The soak test, the real pods and the demo on Swarm run from target/classes and target/lib, with nothing but a JDK. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries-of-the-demo</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- make test runs only the smoke tests and others without a real part. -->
      <id>quick</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>release</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The tests that make test leaves out; -DskipTests skips those of the other modules. See .ci/test. -->
      <id>scenarios</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>false</skipTests>
            </configuration>
            <executions>
              <execution>
                <id>quick</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>thorough</id>
      <activation>
        <property>
          <name>tests.thorough</name>
        </property>
      </activation>
      <properties>
        <long.runs>left-in</long.runs>
      </properties>
    </profile>
    <profile>
      <id>sbom</id>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.productify</groupId>
    <artifactId>optimizer-parent</artifactId>
    <version>0.6.0</version>
    <relativePath>../parent</relativePath>
  </parent>
  <artifactId>optimizer-simulation</artifactId>
  <name>Productify Optimizer: simulation</name>
  <description>The real optimizer in virtual time, with services and faults.</description>

  <properties>
    <!-- The options of the launcher for the JIT compiler. -->
    <calculating.jvm>-XX:+UseSerialGC -Xms1g -XX:CompileCommand=quiet -XX:CompileCommand=MaxNodeLimit,*BOBYQAOptimizer::*,1000 -XX:InlineSmallCode=1000 -XX:FreqInlineSize=100 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</calculating.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-wiring</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-adapters</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The scenarios only calculate. They share one JVM, so that its second compiler works once for all. -->
          <forkCount>1</forkCount>
          <argLine>${calculating.jvm} ${unverified}</argLine>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The quick scenarios alone end before the second compiler pays off. -->
      <id>quick</id>
      <properties>
        <calculating.jvm>-Xms1g ${test.jvm}</calculating.jvm>
      </properties>
    </profile>
  </profiles>
</project>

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
  <artifactId>optimizer-wiring</artifactId>
  <name>Productify Optimizer: wiring</name>
  <description>Reads the configuration, and builds the stages of planning from it.</description>

  <dependencies>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-adapters</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config</artifactId>
    </dependency>
    <dependency>
      <!-- Without Quarkus, SmallRye writes the class of the configuration with it. -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.smallrye</groupId>
      <artifactId>smallrye-context-propagation</artifactId>
    </dependency>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

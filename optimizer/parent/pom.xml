<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.productify</groupId>
    <artifactId>productify-autoscaler</artifactId>
    <version>0.6.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>optimizer-parent</artifactId>
  <packaging>pom</packaging>
  <name>Productify Optimizer: parent</name>
  <description>The versions and test libraries of all modules of the optimizer.</description>

  <properties>
    <classgraph.version>4.8.202</classgraph.version>
    <uplot.version>1.6.30</uplot.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <!-- One list of libraries covers all modules: see ../pom.xml. -->
    <cyclonedx.skip>true</cyclonedx.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Tablesaw's own classgraph fails inside Quarkus tests, and Tablesaw needs version 4. -->
      <dependency>
        <groupId>io.github.classgraph</groupId>
        <artifactId>classgraph</artifactId>
        <version>${classgraph.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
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
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <executions>
            <execution>
              <!-- A module binds this to share its fixtures. The jar must exist also in a build without tests. -->
              <id>fixtures</id>
              <phase>none</phase>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <skip>false</skip>
                <excludes>
                  <exclude>golden/**</exclude>
                </excludes>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.productify</groupId>
    <artifactId>optimizer-parent</artifactId>
    <version>0.6.0</version>
    <relativePath>parent</relativePath>
  </parent>
  <artifactId>optimizer</artifactId>
  <packaging>pom</packaging>
  <name>Productify Optimizer</name>
  <description>The program: target/quarkus-app has the service, its libraries and the launcher.</description>

  <properties>
    <cyclonedx.skip>false</cyclonedx.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.productify</groupId>
      <artifactId>optimizer-service</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>${antrun.version}</version>
        <executions>
          <execution>
            <id>application</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/quarkus-app"/>
                <move file="${project.basedir}/service/target/quarkus-app" todir="${project.build.directory}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The jars of SQLite and JNA have libraries for twenty platforms. Only the build's own stays. -->
            <id>native-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="keep-library">
                  <attribute name="jar"/>
                  <attribute name="folder"/>
                  <sequential>
                    <local name="whole"/>
                    <pathconvert property="whole">
                      <fileset dir="${project.build.directory}/quarkus-app/lib/main" includes="@{jar}"/>
                    </pathconvert>
                    <zip destfile="${whole}.new">
                      <zipfileset src="${whole}" excludes="**/*.so,**/*.dll,**/*.dylib,**/*.jnilib,**/*.a"/>
                      <zipfileset src="${whole}" includes="@{folder}/*"/>
                    </zip>
                    <move file="${whole}.new" tofile="${whole}"/>
                  </sequential>
                </macrodef>
                <loadresource property="sqlite.platform">
                  <string value="${solver.platform}"/>
                  <filterchain>
                    <replacestring from="linux-" to="Linux/"/>
                    <replacestring from="darwin-" to="Mac/"/>
                    <replacestring from="x86-64" to="x86_64"/>
                  </filterchain>
                </loadresource>
                <keep-library jar="*.sqlite-jdbc-*.jar" folder="org/sqlite/native/${sqlite.platform}"/>
                <keep-library jar="*.jna-?.*.jar" folder="com/sun/jna/${solver.platform}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>launcher</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/quarkus-app" overwrite="true">
                  <fileset dir="${project.basedir}/launcher"/>
                </copy>
                <chmod dir="${project.build.directory}/quarkus-app" includes="optimizer,make-archive" perm="755"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

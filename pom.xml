<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.farkas</groupId>
  <artifactId>farkas</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Farkas</name>
  <description>Generates and proves coverage tests for C.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>tool</module>
  </modules>

  <properties>
    <!-- Maven itself may run on any Java from 17 on; compiling and testing use this JDK. -->
    <jdk.version>25</jdk.version>
    <maven.compiler.release>${jdk.version}</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>

    <llvm.version>20.1.7-1.5.12</llvm.version>
    <bitwuzla.version>0.8.2-108-g86432ccd</bitwuzla.version>
    <z3.version>4.14.0</z3.version>
    <ortools.version>9.15.6755</ortools.version>
    <protobuf.version>4.37.1</protobuf.version>
    <choco.version>6.0.2</choco.version>
    <jenetics.version>9.0.0</jenetics.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>2.23.0</jackson.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <jmustache.version>1.16</jmustache.version>
    <jspecify.version>1.0.1</jspecify.version>

    <asm.version>9.11.1</asm.version>
    <jacoco.version>0.8.16</jacoco.version>
    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <slf4j.version>2.0.17</slf4j.version>
    <selenium.version>4.53.0</selenium.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <java-sarif.version>2.0</java-sarif.version>

    <google-java-format.version>1.37.0</google-java-format.version>
    <error-prone.version>2.53.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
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
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.3.0</version>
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
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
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
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <id>find-jdk</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[${jdk.version},)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

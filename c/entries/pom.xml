<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.farkas</groupId>
    <artifactId>farkas</artifactId>
    <version>0.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>farkas-c-entries</artifactId>
  <description>Plans the entries, stubs and fakes through which tests call C++ code.</description>

  <dependencies>
    <dependency>
      <groupId>org.farkas</groupId>
      <artifactId>farkas-c-clang</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.dedalus</groupId>
    <artifactId>dedalus-parent</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rewrites</artifactId>
  <description>Analyses, rewrites, their independent checker, and the plan format, which nodes need to read a plan.</description>

  <dependencies>
    <dependency>
      <groupId>dev.dedalus</groupId>
      <artifactId>evaluator</artifactId>
    </dependency>
  </dependencies>
</project>

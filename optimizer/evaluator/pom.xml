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
  <artifactId>evaluator</artifactId>
  <description>The reference evaluator, which defines the meaning of a program, and queries of stored rows.</description>

  <dependencies>
    <dependency>
      <groupId>dev.dedalus</groupId>
      <artifactId>language</artifactId>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.dedalus</groupId>
    <artifactId>dedalus-parent</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>crds</artifactId>
  <description>The custom resources, sample manifests, and the steps from a manifest to its plan.</description>

  <dependencies>
    <dependency>
      <groupId>dev.dedalus</groupId>
      <artifactId>optimizer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.dedalus</groupId>
      <artifactId>admin</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>generator-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>crd-generator-api-v2</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.dedalus</groupId>
          <artifactId>test-cluster</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- With a user's functions on the class path: docs/write/functions.md. -->
      <id>functions</id>
      <activation>
        <property>
          <name>functions.artifactId</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>${functions.groupId}</groupId>
          <artifactId>${functions.artifactId}</artifactId>
          <version>${functions.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

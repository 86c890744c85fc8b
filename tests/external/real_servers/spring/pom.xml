<?xml version="1.0" encoding="UTF-8"?>
<!-- An application with rocketmq-spring. java_port.py adds the dependency that docs/java.md shows. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>sidestep</groupId>
  <artifactId>spring</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-spring-boot-starter</artifactId><version>${starter.version}</version></dependency>
  </dependencies>
</project>

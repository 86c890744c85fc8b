<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>sidestep</groupId><artifactId>sidestep-parent</artifactId><version>0.2.0</version></parent>
  <artifactId>sidestep-spring-boot-starter</artifactId>
  <description>Lets the producers of a Spring application avoid slow and failed brokers</description>
  <properties>
    <module.name>sidestep.spring</module.name>
    <!-- The application chooses both. To test with others: -Dboot.version=3.3.5 -Dstarter.version=2.3.4 -->
    <boot.version>2.7.18</boot.version>
    <starter.version>2.3.4</starter.version>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${boot.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>sidestep</groupId><artifactId>sidestep-rocketmq</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-spring-boot-starter</artifactId><version>${starter.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>sidestep</groupId><artifactId>sidestep-rocketmq</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

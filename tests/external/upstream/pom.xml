<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests that fail while the published client and proxy have the defects of docs/java-bugs.md. run.py runs them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>sidestep</groupId>
  <artifactId>upstream</artifactId>
  <version>1</version>
  <properties>
    <rocketmq.version>5.5.1</rocketmq.version>
    <out>${project.basedir}/../../../build/upstream/${rocketmq.version}</out>
    <maven.compiler.source>8</maven.compiler.source>
    <maven.compiler.target>8</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-client</artifactId><version>${rocketmq.version}</version></dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-proxy</artifactId><version>${rocketmq.version}</version>
      <!-- The selection needs none of the proxy's libraries, which include a whole broker. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version></dependency>
  </dependencies>
  <build>
    <directory>${out}</directory>
    <testSourceDirectory>src</testSourceDirectory>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.2.5</version>
        <configuration>
          <!-- The client writes its log into the home folder. Its limit for connecting, 3 s, is too short for a busy machine. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.home="${out}"
            -Dtls.server.mode=disabled -Dcom.rocketmq.remoting.client.connect.timeout=60000</argLine>
          <forkedProcessTimeoutInSeconds>600</forkedProcessTimeoutInSeconds>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

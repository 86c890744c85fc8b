<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>sidestep</groupId><artifactId>sidestep-parent</artifactId><version>0.2.0</version></parent>
  <artifactId>sidestep-rocketmq</artifactId>
  <description>Lets a DefaultMQProducer avoid slow and failed brokers</description>
  <properties><module.name>sidestep</module.name></properties>
  <dependencies>
    <!-- The application chooses the release. The jar is compiled with the newest, and also runs with older ones. -->
    <dependency><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-client</artifactId><version>5.5.1</version><scope>provided</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.10.1</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The tests of the starter use FakeServer, too. -->
      <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><goals><goal>test-jar</goal></goals></execution></executions></plugin>
    </plugins>
  </build>
</project>

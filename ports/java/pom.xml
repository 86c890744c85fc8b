<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>sidestep</groupId>
  <artifactId>sidestep-parent</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>
  <licenses><license><name>Apache-2.0</name></license></licenses>
  <modules><module>library</module><module>spring-boot-starter</module></modules>
  <properties>
    <maven.compiler.source>8</maven.compiler.source>
    <maven.compiler.target>8</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <repository.root>${project.basedir}/../../..</repository.root>
  </properties>
  <dependencies>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>${repository.root}</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath></resource>
    </resources>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.11.0</version></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.2.5</version>
        <!-- The client writes its logs to the home folder. -->
        <configuration><argLine>-XX:TieredStopAtLevel=1 -Duser.home="${project.build.directory}"</argLine></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId><version>3.4.2</version>
        <configuration><archive><manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries></archive></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId><version>3.3.1</version>
        <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId><version>3.10.1</version>
        <configuration><doclint>all,-missing</doclint><source>8</source><legacyMode>true</legacyMode><detectJavaApiLink>false</detectJavaApiLink><detectOfflineLinks>false</detectOfflineLinks><quiet>true</quiet></configuration>
        <executions><execution><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Without this, a newer JDK would link methods that Java 8 lacks. -->
    <profile>
      <id>newer-jdk</id>
      <activation><jdk>[9,)</jdk></activation>
      <properties><maven.compiler.release>8</maven.compiler.release></properties>
    </profile>
  </profiles>
</project>

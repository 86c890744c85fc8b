<!-- Logging of the servers. release.py replaces @PREFIX@, because FileAppender is in another package in 5.x. -->
<configuration>
  <appender name="file" class="@PREFIX@ch.qos.logback.core.FileAppender">
    <file>${user.home}/log</file>
    <encoder><pattern>%d %p %t %c{0} - %m%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>

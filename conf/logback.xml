<configuration>
  <!--
    The log configuration of a node. The holdfast launcher uses this file; the jar contains the same defaults.
    Do not log to standard output: commands print their results there, and serve its READY line.
  -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{1} %msg%n</pattern>
    </encoder>
  </appender>
  <appender name="one-line" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{1} %msg%nopex%n</pattern>
    </encoder>
  </appender>
  <logger name="io.holdfast" level="INFO"/>
  <!-- Hazelcast's warnings repeat what the configuration says. Its errors are about members that are lost. -->
  <logger name="com.hazelcast" level="ERROR" additivity="false">
    <appender-ref ref="one-line"/>
  </logger>
  <logger name="io.vertx.spi.cluster" additivity="false">
    <appender-ref ref="one-line"/>
  </logger>
  <!-- Hazelcast tries joins and merges again, and Holdfast says once if they do not succeed. -->
  <logger name="com.hazelcast.internal.cluster" level="OFF"/>
  <!-- It reports each lost host as an error of its own partitions, which hold no objects. -->
  <logger name="com.hazelcast.internal.partition" level="OFF"/>
  <!-- The command itself reports a wrong configuration. -->
  <logger name="com.hazelcast.config" level="OFF"/>
  <logger name="com.hazelcast.internal.config" level="OFF"/>
  <!-- The command also reports why a node cannot join its cluster, with the address. -->
  <logger name="com.hazelcast.instance.AddressPicker" level="OFF"/>
  <logger name="io.vertx.core.impl.VertxImpl" level="OFF"/>
  <!-- Holdfast itself says in one line that another host has gone. -->
  <logger name="io.vertx.core.eventbus.impl.clustered.ClusteredEventBus" level="OFF"/>
  <logger name="io.vertx.core.eventbus.impl.clustered.OutboundConnection" level="OFF"/>
  <logger name="io.vertx.core.net.impl.ConnectionBase" level="OFF"/>
  <!-- Holdfast itself reports problems of the journal, and says what to do. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <!-- When a server stops, Vert.x ends its event loops before it closes the listening socket. Clients that connect in
       between are disconnected, which is harmless but would be logged. -->
  <logger name="io.netty.bootstrap.ServerBootstrap" level="ERROR"/>
  <!-- On a machine without a network, every command would warn that the ids of its sockets are random. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <!-- Vert.x closes a client again when the garbage collector finds it, also after its event loops have ended. -->
  <logger name="io.netty.util.concurrent.DefaultPromise.rejectedExecution" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>

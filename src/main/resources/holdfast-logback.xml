<configuration>
  <!-- The default of the holdfast command: standard output belongs to the commands, so everything goes to stderr. -->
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
  <!-- Hazelcast says at WARN what the configuration has decided already. Its errors are about members that are lost. -->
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
  <!-- What is wrong with a configuration, the command says itself. -->
  <logger name="com.hazelcast.config" level="OFF"/>
  <logger name="com.hazelcast.internal.config" level="OFF"/>
  <!-- Likewise when a node cannot join its cluster: the command names the address and the reason. -->
  <logger name="com.hazelcast.instance.AddressPicker" level="OFF"/>
  <logger name="io.vertx.core.impl.VertxImpl" level="OFF"/>
  <!-- Holdfast itself says in one line that another host has gone. -->
  <logger name="io.vertx.core.eventbus.impl.clustered.ClusteredEventBus" level="OFF"/>
  <logger name="io.vertx.core.eventbus.impl.clustered.OutboundConnection" level="OFF"/>
  <logger name="io.vertx.core.net.impl.ConnectionBase" level="OFF"/>
  <!-- What goes wrong with the journal, Holdfast says itself, with what to do about it. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <!-- When a server stops, Vert.x takes its event loops away before it closes the listening socket: whoever connects in
       between is cut, as everybody is a moment later, and nothing is wrong. -->
  <logger name="io.netty.bootstrap.ServerBootstrap" level="ERROR"/>
  <!-- On a machine without a network, every command would warn that the ids of its sockets are random. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <!-- Vert.x closes a client again when the garbage collector finds it, also after its event loops have ended. -->
  <logger name="io.netty.util.concurrent.DefaultPromise.rejectedExecution" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>

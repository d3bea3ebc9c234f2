<?xml version="1.0" encoding="UTF-8"?>
<!--
  A Hazelcast configuration. As it is, nodes on this machine find each other. For other networks change <join> and <interfaces> below;
  Hazelcast's manual describes the ways, such as multicast and those of cloud providers.

  Vert.x's launcher finds this file on the class path. Or give it to "holdfast serve" with its option cluster-config, or to a Java program
  with ClusterOptions.setFile: then the address and port at which a host listens come from there, not from this file. Without such a file,
  hosts use the same properties.
-->
<hazelcast xmlns="http://www.hazelcast.com/schema/config"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://www.hazelcast.com/schema/config
           https://www.hazelcast.com/schema/config/hazelcast-config-5.6.xsd">

  <cluster-name>holdfast</cluster-name>

  <properties>
    <property name="hazelcast.logging.type">slf4j</property>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.shutdownhook.enabled">false</property>
    <property name="hazelcast.socket.bind.any">false</property>
    <!-- Holdfast has metrics of its own. -->
    <property name="hazelcast.metrics.enabled">false</property>
    <!-- Leave within 5 s, also when other nodes leave or die at the same moment. -->
    <property name="hazelcast.graceful.shutdown.max.wait">5</property>
    <!-- Do not wait for other nodes at the start; they can join later. -->
    <property name="hazelcast.wait.seconds.before.join">0</property>
    <property name="hazelcast.tcp.join.port.try.count">1</property>
    <!-- A new node would wait two minutes for a member that it cannot reach. -->
    <property name="hazelcast.connect.all.wait.seconds">10</property>
    <!-- A node counts as dead after ten seconds of silence, or after a reset connection and three failed reconnects. -->
    <property name="hazelcast.heartbeat.interval.seconds">1</property>
    <property name="hazelcast.max.no.heartbeat.seconds">10</property>
    <property name="hazelcast.connection.monitor.interval">100</property>
    <property name="hazelcast.connection.monitor.max.faults">3</property>
    <!-- Look for other parts of a split cluster every second, so that they merge soon after the network is repaired. -->
    <property name="hazelcast.merge.first.run.delay.seconds">5</property>
    <property name="hazelcast.merge.next.run.delay.seconds">1</property>
    <!-- TCP doubles its pauses while the network is cut. A new attempt notices sooner that it is back. -->
    <property name="hazelcast.socket.connect.timeout.seconds">4</property>
  </properties>

  <network>
    <port auto-increment="true" port-count="100">5701</port>
    <join>
      <multicast enabled="false"/>
      <tcp-ip enabled="true" connection-timeout-seconds="2">
        <member>127.0.0.1:7880</member>
        <member>127.0.0.1:5701</member>
        <member>127.0.0.1:5702</member>
        <member>127.0.0.1:5703</member>
      </tcp-ip>
    </join>
    <interfaces enabled="true">
      <interface>127.0.0.1</interface>
    </interfaces>
  </network>

  <multimap name="__vertx.subs">
    <backup-count>1</backup-count>
    <value-collection-type>SET</value-collection-type>
  </multimap>
</hazelcast>

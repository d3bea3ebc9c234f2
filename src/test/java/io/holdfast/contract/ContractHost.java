package io.holdfast.contract;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.CallPath;
import io.holdfast.client.DirectPath;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.ReplayCheck;
import io.holdfast.journal.KeepingJournal;
import io.holdfast.kit.Await;
import io.holdfast.kit.HostPerClass;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** One host for the tests of a contract; each test connects through the entrance it is given. */
abstract class ContractHost extends HostPerClass {
  /** The ways to an object; a contract holds for each. */
  enum Entrance {
    /** By reference, on the object's context. */
    DIRECT,
    /** JSON messages to the object's own address. */
    EVENT_BUS,
    /** Frames over TCP. */
    BRIDGE
  }

  static final String KEY = "the key of this contract";

  private final KeepingJournal journal = new KeepingJournal();
  private Bridge bridge;

  /** For a test that uses this class without extending it. */
  void startHost() {
    startSharedHost();
    startBridge();
  }

  void stopHost() {
    await(vertx().close());
  }

  @BeforeAll
  void startBridge() {
    bridge = await(Bridge.start(host(),
        new BridgeOptions(KEY.getBytes(StandardCharsets.US_ASCII)).setAddress("127.0.0.1", 0)));
  }

  @Override
  protected Future<Host> startHost(Vertx on) {
    return Host.start(on, new HostOptions().setJournal(journal));
  }

  /** Of every object that a test of the contract has used, the journal has the state that it lives in. */
  @AfterEach
  void theJournalHasTheStateOfEveryObject() {
    closeClients();
    new ReplayCheck(journal, List.of()).verify();
  }

  int bridgePort() {
    return bridge.port();
  }

  Bridge bridge() {
    return bridge;
  }

  /** A new client, with a session of its own, closed when the test is over. */
  SharedObjects connect(Entrance entrance) {
    SharedObjects client = SharedObjects.over(vertx(), path(entrance));
    closing(() -> await(client.close()));
    return client;
  }

  /** A new session; whoever asks for it closes it. */
  CallPath path(Entrance entrance) {
    return switch (entrance) {
      case DIRECT -> DirectPath.to(host());
      case EVENT_BUS -> await(BusPath.open(vertx()));
      case BRIDGE -> bridgePath(bridge.port());
    };
  }

  /** Runs the case through the entrance. */
  void run(ContractCase each, Entrance entrance) {
    CaseRun.of(each, entrance.name(), () -> path(entrance), new CaseRun.Network(vertx(), bridge.port(),
        KEY.getBytes(StandardCharsets.US_ASCII)), entrance != Entrance.EVENT_BUS);
  }

  /** Through which the case can run: only the bridge has connections that can be lost. */
  static Stream<Entrance> entrancesOf(ContractCase each) {
    return Arrays.stream(Entrance.values()).filter(entrance -> each.lostClients().isEmpty()
        || entrance == Entrance.BRIDGE);
  }

  /** A new session through what listens at the port: the bridge, or something before it. */
  CallPath bridgePath(int port) {
    return await(BridgePath.connect(vertx(), BridgeAddress.of("127.0.0.1", port,
        KEY.getBytes(StandardCharsets.US_ASCII))));
  }

  static HoldfastException failureOf(Future<?> future) {
    return (HoldfastException) Await.failureOf(future);
  }
}

package io.holdfast.bridge;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.host.Host;
import io.holdfast.host.session.Session;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.CallFields;

/**
 * A client that has authenticated. Passes each of its frames on: to an object, to the host, to the event bus, or to its
 * own watches. On the event loop of its connection only.
 */
final class AdmittedClient {
  private static final String PUT_BACK = "put_back"; // of the host: the answer of a batch over several objects

  private final BridgeConnection connection;
  private final BridgeSetup setup;
  private final Host host;
  private final BridgeOptions options;
  private final Session session;
  private final Principal principal;
  private final Caller defaultCaller;
  private final ConnectionOutput out;
  private final OpenCalls calls;
  private final UnreadAnswers unread;
  private PlainTraffic plain; // null until the client uses the event bus
  private Watches watches; // null until the client watches something
  private boolean isEnding; // its session learns that on another thread

  AdmittedClient(BridgeConnection connection, BridgeSetup setup, Session session, Principal principal,
      ConnectionOutput out, OpenCalls calls) {
    this.connection = connection;
    this.setup = setup;
    this.session = session;
    this.principal = principal;
    this.out = out;
    this.calls = calls;
    host = setup.host();
    options = setup.options();
    defaultCaller = new Caller(session.id(), "", Call.NOT_REPEATED, 0);
    unread = new UnreadAnswers(connection, host, session, defaultCaller);
  }

  /** @throws HoldfastException saying why the frame is refused */
  void handle(InboundFrame frame) {
    if (!frame.address.startsWith(Addresses.RESERVED)) {
      plain(frame);
    } else if (frame.address.startsWith(Addresses.WATCH)) {
      watch(frame);
    } else if (frame.type != FrameType.SEND) {
      throw new Denied("addresses that begin with '" + Addresses.RESERVED + "' accept only 'send'; to watch an object, "
          + "register at '" + Addresses.WATCH + "<name>'");
    } else if (Addresses.isCall(frame.address)) {
      call(frame);
    } else if (frame.address.equals(Addresses.RECEIVED)) {
      unread.received(number(frame, "call"));
    } else if (frame.address.equals(Addresses.CANCEL)) {
      cancel(frame);
    } else if (frame.address.equals(Addresses.AUTH)) {
      close(frame);
    } else {
      throw new NoSuchObject("there is no address '" + HoldfastException.shortened(frame.address) + "'; send calls to '"
          + Addresses.OBJECT + "<name>' or '" + Addresses.OBJECTS + "'");
    }
  }

  // ---------------------------------------------------------------- calls

  private void call(InboundFrame frame) {
    CallFields fields = frame.call;
    boolean isRelayed = fields.session != null && setup.isForCallers(); // a message on the event bus of that node
    if (fields.session != null && !isRelayed && !fields.session.equals(session.id())) {
      throw new Denied("a call belongs to the session of its connection; leave \"session\" out");
    }
    if (frame.pickledArguments != null) {
      if (connection.pickles() == null) {
        throw new BadArguments("\"args\" must be an object or an array; text is a pickle, and needs \"pickles\": true "
            + "in the handshake");
      }
      fields.arguments = connection.pickles().arguments(frame.pickledArguments, frame.tail());
    }
    Caller caller = defaultCaller;
    if (isRelayed) {
      caller = fields.session.isEmpty() ? Caller.anonymous()
          : new Caller(fields.session, fields.holder, fields.callId, fields.floor, fields.open);
    } else if (fields.callId != Call.NOT_REPEATED || fields.floor != 0 || fields.open != null
        || !fields.holder.isEmpty()) {
      caller = new Caller(session.id(), fields.holder, fields.callId, fields.floor, fields.open);
      session.advanceFloor(caller.firstOpen());
      unread.confirmedBelow(caller.firstOpen());
    }
    session.called();
    BridgeCall call = new BridgeCall(connection, frame.address, frame.replyAddress,
        fields.call(objectName(frame), caller, host.clock().nowMs()));
    call.memory = connection.requestMemory();
    call.isRelayed = isRelayed;
    if (calls.goesOn(call)) {
      return;
    }
    connection.requireRunning();
    if (call.target().name().isEmpty() && call.operation().equals(PUT_BACK)) {
      unread.putBack(call);
    } else {
      calls.start(call, principal);
    }
  }

  private static String objectName(InboundFrame frame) {
    if (frame.address.length() > Addresses.OBJECT.length()) {
      return frame.address.substring(Addresses.OBJECT.length());
    }
    if (!frame.address.equals(Addresses.OBJECTS)) {
      throw new NoSuchObject("'" + Addresses.OBJECT + "' needs the name of the object at its end");
    }
    Object name = frame.headers.get("object");
    if (name == null) {
      return "";
    }
    if (name instanceof String text) {
      return text;
    }
    throw new BadArguments("the header 'object' must be text, the name of the object");
  }

  private void cancel(InboundFrame frame) {
    Value call = null;
    Value replyAddress = null;
    if (frame.bodyValue() instanceof DictValue body) {
      call = body.get("call");
      replyAddress = body.get("replyAddress");
    }
    boolean found;
    if (call instanceof IntValue number && number.value() != Call.NOT_REPEATED) {
      found = calls.cancel(each -> each.caller().callId() == number.value());
    } else if (replyAddress instanceof StringValue text) {
      found = calls.cancel(each -> text.value().equals(each.replyAddress()));
    } else {
      throw new BadArguments("a frame to '" + Addresses.CANCEL
          + "' needs the body {\"call\": number} or {\"replyAddress\": text}");
    }
    out.reply(frame.replyAddress, DictValue.of("result", found));
  }

  private static long number(InboundFrame frame, String field) {
    if (frame.bodyValue() instanceof DictValue body && body.get(field) instanceof IntValue number) {
      return number.value();
    }
    throw new BadArguments("a frame to '" + frame.address + "' needs the body {\"" + field + "\": number}");
  }

  UnreadAnswers unread() {
    return unread;
  }

  // ---------------------------------------------------------------- watching

  private void watch(InboundFrame frame) {
    if (frame.type == FrameType.REGISTER) {
      if (connection.isStopping() && host.isSurvived()) {
        return; // the client registers again when it has connected again
      }
      connection.requireRunning();
      if (watches == null) {
        watches = new Watches(connection, setup, defaultCaller, principal, out);
      }
      watches.register(frame);
    } else if (frame.type == FrameType.UNREGISTER && watches != null) {
      watches.unregister(frame);
    } else {
      throw new BadArguments("addresses that begin with '" + Addresses.WATCH
          + "' accept 'register', and then 'unregister'");
    }
  }

  // ---------------------------------------------------------------- plain traffic

  private void plain(InboundFrame frame) {
    if (options.permittedInbound.isEmpty() && options.permittedOutbound.isEmpty()) {
      throw new Denied("this host permits no plain event-bus traffic; objects have addresses like '"
          + Addresses.OBJECT + "<name>'");
    }
    if (plain == null) {
      plain = new PlainTraffic(connection, options, principal);
    }
    Denied refused = plain.refusal(frame);
    if (refused == null) {
      plain.handle(frame);
    } else { // it has been logged as refusals of users are
      out.err(frame.replyAddress, frame.address, refused);
    }
  }

  /** Watches and consumers of the event bus stay on the loop where they began. */
  boolean isBoundToLoop() {
    return plain != null || watches != null;
  }

  boolean mayRead() {
    return plain == null || plain.mayRead();
  }

  /** The client has taken something of what it was owed. */
  void goOn() {
    if (watches != null) {
      watches.goOn();
    }
  }

  // ---------------------------------------------------------------- the end

  /** The client says goodbye. */
  private void close(InboundFrame frame) {
    DictValue body = Admission.body(frame);
    if (!body.get("op").equals(Value.of("close"))) {
      throw new BadArguments("this connection is already authenticated; '" + Addresses.AUTH
          + "' now has only the operation close, not " + Admission.shown(body.get("op")));
    }
    String replyAddress = frame.replyAddress; // the frame will be another by then
    if (Handshake.has(body, "floor")) {
      session.advanceFloor(number(frame, "floor"));
    }
    connection.answersLater();
    unread.tell();
    HandoffBatch.handOver(); // calls before the goodbye still run
    isEnding = true;
    host.sessions().end(session).onComplete(ended -> connection.run(
        () -> connection.answeredLate(replyAddress, ended.cause())));
    connection.flush();
  }

  void endSession() {
    unread.tell();
    HandoffBatch.handOver();
    isEnding = true;
    host.sessions().end(session);
  }

  boolean hasEnded() {
    return isEnding || session.hasEnded();
  }

  /** The host is stopping. */
  void stop() {
    if (watches != null && !host.isSurvived()) {
      watches.end(BridgeConnection.hostStops());
    }
  }

  /** The connection is closed. */
  void close() {
    if (plain != null) {
      plain.close();
    }
    if (watches != null) {
      watches.end(null);
    }
    principal.leave();
    unread.tell();
    HandoffBatch.handOver();
    host.sessions().detach(session, connection);
  }
}

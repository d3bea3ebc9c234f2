import { createHmac } from 'node:crypto';
import net from 'node:net';

export const KEY = 'a key for tests';

/**
 * A host that says what a test tells it to. It does the handshake by itself; `script` gets every other frame, and the
 * connection that it came on.
 */
export class ScriptedHost {
  #server;
  #sockets = new Set();
  #refused;
  /** What clients asked for in their handshakes. */
  proofs = [];
  /** What they said at their end. */
  goodbyes = [];
  /** What to do before a goodbye is answered. */
  dismissing = () => {};
  /** What to do with a connection after its handshake; the client gets both at once. */
  welcomed = () => {};
  /** What to do when a client asks whether it should move here; gets the frame, the connection and the host's proof. */
  asked = () => {};

  /** @param {{lease?: number, frame?: number, calls?: number, resumes?: boolean}} answers parts of the handshake */
  static async start(script, answers = {}) {
    const host = new ScriptedHost();
    host.#server = net.createServer((socket) => host.#connected(socket, script, answers));
    await new Promise((resolve) => host.#server.listen(0, '127.0.0.1', resolve));
    host.address = `127.0.0.1:${host.#server.address().port}`;
    return host;
  }

  /** Breaks all connections and refuses new ones. Completes when a client has tried one. */
  refuse() {
    return new Promise((resolve) => {
      this.#refused = resolve;
      this.cut();
    });
  }

  /** Accepts connections again. */
  accept() {
    this.#refused = undefined;
  }

  #connected(socket, script, { resumes = true, server, ...limits }) {
    if (this.#refused) {
      socket.destroy();
      this.#refused();
      return;
    }
    const connection = new Connection(socket);
    this.#sockets.add(socket);
    socket.on('close', () => this.#sockets.delete(socket)).on('error', () => {});
    const challenge = Buffer.alloc(32, 7);
    connection.onFrame = (frame) => {
      if (frame.address !== 'holdfast.auth') {
        script(frame, connection);
      } else if (frame.body.op === 'hello') {
        connection.answer(frame, { challenge: challenge.toString('base64'), protocol: 1, server });
      } else if (frame.body.op === 'close') {
        this.goodbyes.push(frame.body);
        this.dismissing();
        connection.answer(frame, {});
        socket.end();
      } else {
        const proof = createHmac('sha256', KEY).update('holdfast server 1').update(challenge)
          .update(Buffer.from(frame.body.nonce, 'base64')).digest('base64');
        if (frame.body.op === 'advise') {
          this.asked(frame, connection, proof);
          return;
        }
        this.proofs.push(frame.body);
        socket.cork();
        connection.answer(frame, {
          proof, session: 's', secret: challenge.toString('base64'), lease: frame.body.lease,
          resumed: resumes && frame.body.resume !== undefined, cluster: false, frame: 1 << 20, calls: 4_096,
          spare_calls: 0, ...limits,
        });
        this.welcomed(connection);
        socket.uncork();
      }
    };
  }

  /** Breaks all connections. */
  cut() {
    for (const socket of this.#sockets) socket.destroy();
  }

  async stop() {
    const stopped = new Promise((resolve) => this.#server.close(resolve));
    this.cut();
    await stopped;
  }
}

class Connection {
  #bytes = Buffer.alloc(0);
  onFrame;

  constructor(socket) {
    this.socket = socket;
    socket.on('data', (chunk) => {
      this.#bytes = Buffer.concat([this.#bytes, chunk]);
      while (this.#bytes.length >= 4 && this.#bytes.length >= 4 + this.#bytes.readUInt32BE()) {
        const end = 4 + this.#bytes.readUInt32BE();
        const frame = JSON.parse(this.#bytes.toString('utf8', 4, end));
        this.#bytes = this.#bytes.subarray(end);
        this.onFrame(frame);
      }
    });
  }

  answer({ replyAddress }, body) {
    this.say({ type: 'message', address: replyAddress, body });
  }

  refuse({ replyAddress }, code, message = code, fields = {}) {
    const error = { code, message, ...fields };
    this.say({ type: 'err', address: replyAddress, message: `${code}: ${message}`, error });
  }

  say(frame) {
    this.socket.write(framed(JSON.stringify(frame)));
  }
}

/** The bytes of a frame with this text. */
export function framed(text) {
  const bytes = Buffer.alloc(4 + Buffer.byteLength(text));
  bytes.writeUInt32BE(bytes.length - 4);
  bytes.write(text, 4);
  return bytes;
}

// Pages as bare sockets that count their bytes. A WebSocket library would cost more than the servers that are measured.
import { connect, type Socket } from "node:net";
import { forEach } from "../load/bettors.ts";

const HANDSHAKE =
  "GET /ws HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
  "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
const buffer = Buffer.allocUnsafe(65_536);

export class Pages {
  bytes = 0;
  readonly #sockets: Socket[] = [];
  #awaited: { readonly text: string; readonly lacking: Set<number>; readonly done: () => void } | undefined;

  get count(): number {
    return this.#sockets.length;
  }

  /** @param messageOf the first message of a page, of less than 126 bytes */
  async open(port: number, count: number, messageOf: (page: number) => string): Promise<void> {
    await forEach(
      [...Array.from({ length: count }).keys()],
      (page) =>
        new Promise((opened, failed) => {
          let isOpen = false;
          const callback = (length: number): boolean => {
            if (!isOpen) socket.write(frameOf(messageOf(page)), () => opened());
            isOpen = true;
            this.#onBytes(page, buffer.subarray(0, length));
            return true;
          };
          const socket = connect({ host: "127.0.0.1", port, onread: { buffer, callback } }).on(
            "error",
            failed,
          );
          socket.write(HANDSHAKE);
          this.#sockets.push(socket);
        }),
    );
  }

  /** Resolves when every page has received this text. */
  allReceive(text: string): Promise<void> {
    return new Promise((done) => (this.#awaited = { text, lacking: new Set(this.#sockets.keys()), done }));
  }

  /** Keeps the nodes from cutting pages as silent. */
  sendPong(): void {
    for (const socket of this.#sockets) socket.write(Buffer.of(0x8a, 0x80, 0, 0, 0, 0));
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #onBytes(page: number, bytes: Buffer): void {
    this.bytes += bytes.length;
    const awaited = this.#awaited;
    if (awaited === undefined || !bytes.includes(awaited.text)) return;
    awaited.lacking.delete(page);
    if (awaited.lacking.size === 0) awaited.done();
  }
}

/** A text frame with a mask of zeros. */
function frameOf(text: string): Buffer {
  return Buffer.concat([Buffer.of(0x81, 0x80 | text.length, 0, 0, 0, 0), Buffer.from(text)]);
}

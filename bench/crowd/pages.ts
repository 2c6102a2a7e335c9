// Pages as bare sockets that count their bytes. A WebSocket library would cost more than the servers that are measured.
import { connect, type Socket } from "node:net";
import { forEach } from "../load/bettors.ts";

const HANDSHAKE =
  "GET /ws HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
  "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
const buffer = Buffer.allocUnsafe(65_536);

interface Awaited {
  readonly text: string;
  readonly lacking: Set<number>;
  readonly done: () => void;
  readonly failed: (error: Error) => void;
}

export class Pages {
  bytes = 0;
  readonly #sockets: Socket[] = [];
  #awaited: Awaited | undefined;
  /** Set once a server has closed a page. No later figure would be true. */
  #failure: Error | undefined;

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
            if (!isOpen) {
              const head = buffer.toString("latin1", 0, length);
              if (head.startsWith("HTTP/1.1 101")) socket.write(frameOf(messageOf(page)), () => opened());
              else failed(new Error(`page ${page} was refused: ${head}`));
            }
            isOpen = true;
            this.#onBytes(page, buffer.subarray(0, length));
            return true;
          };
          const socket = connect({ host: "127.0.0.1", port, onread: { buffer, callback } }).on(
            "error",
            failed,
          );
          socket.once("close", () => {
            this.#failure ??= new Error(`the server closed page ${page}; try fewer --pages`);
            failed(this.#failure);
            this.#awaited?.failed(this.#failure);
          });
          socket.write(HANDSHAKE);
          this.#sockets.push(socket);
        }),
    );
  }

  /** Resolves when every page has received this text. Rejects if a page is closed first. */
  allReceive(text: string): Promise<void> {
    return new Promise((done, failed) => {
      if (this.#failure !== undefined) failed(this.#failure);
      this.#awaited = { text, lacking: new Set(this.#sockets.keys()), done, failed };
    });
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

// A socket that reads into one reused buffer, to leave the CPU to the nodes.
import { connect, type Socket } from "node:net";

const READ_BYTES = 65_536;

export interface QuickSocket {
  readonly socket: Socket;
  /** The bytes are valid until it returns. Bytes that arrive before it is set are dropped. */
  onBytes: (bytes: Buffer) => void;
}

/** Connects to a port on loopback. */
export async function openQuickSocket(port: number): Promise<QuickSocket> {
  const buffer = Buffer.allocUnsafe(READ_BYTES);
  const socket = connect({
    host: "127.0.0.1",
    port,
    noDelay: true,
    onread: {
      buffer,
      callback: (bytes) => {
        opened.onBytes(buffer.subarray(0, bytes));
        return true;
      },
    },
  });
  const opened: QuickSocket = { socket, onBytes: () => undefined };
  await new Promise<void>((resolve, reject) => {
    socket.once("connect", resolve);
    socket.once("error", reject);
  });
  return opened;
}

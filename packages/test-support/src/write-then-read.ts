import { connect } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

const PIECE_BYTES = 65_536;

/**
 * POSTs a body slowly and reads only afterwards: once with keep-alive, once without. If the server closes the
 * connection early, the answer is lost.
 *
 * @returns the status of each answer
 * @throws the socket's error, ECONNRESET or EPIPE, if an answer was lost
 */
export async function statusesAfterBody(
  port: number,
  path: string,
  bytes: number,
  token = "",
): Promise<number[]> {
  const statuses: number[] = [];
  for (const connection of ["keep-alive", "close"]) {
    const head =
      `POST ${path} HTTP/1.1\r\nHost: x\r\nConnection: ${connection}\r\nAuthorization: Bearer ${token}\r\n` +
      `Content-Type: application/json\r\nContent-Length: ${bytes}\r\n\r\n`;
    statuses.push(await statusAfter(port, head, bytes));
  }
  return statuses;
}

async function statusAfter(port: number, head: string, bytes: number): Promise<number> {
  const socket = connect(port, "127.0.0.1");
  // It is thrown below, as `socket.errored`.
  socket.on("error", () => undefined);
  try {
    socket.write(head);
    for (let left = bytes; left > 0 && !socket.destroyed; left -= PIECE_BYTES) {
      await new Promise((sent) => socket.write(" ".repeat(Math.min(left, PIECE_BYTES)), sent));
      await delay(1);
    }
    for await (const answer of socket) return Number(String(answer).split(" ")[1]);
    throw new Error("the server closed the connection without an answer");
  } catch (error) {
    throw socket.errored ?? error;
  } finally {
    socket.destroy();
  }
}

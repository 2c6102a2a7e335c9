import { messagePack } from "../message-pack.ts";
import type { CommandCodec } from "../state-machine.ts";
import { decodePlain, encodePlain } from "./state-codec.ts";

const FORMAT = "c1";
/** No command of the default codec begins like this: in MessagePack, the first byte would be a whole command, the number 91. */
const START = Buffer.from(`["${FORMAT}",`);

/**
 * A codec that delivers a command as it was sent. It takes what the state of `createMachine` may hold: plain objects, arrays,
 * maps, sets, dates, bytes and all primitives but symbols. For anything else, `submit` rejects with a `TypeError` that names it.
 *
 * It also reads the entries that the default codec has written. The default cannot read its entries, so give it to all nodes
 * of a cluster at once.
 */
export function plainCodec<Command>(): CommandCodec<Command> {
  const older = messagePack<Command>();
  return {
    encode: (command) =>
      Buffer.from(
        encodePlain(
          FORMAT,
          command,
          (place, what) => `command${place} cannot be sent, because it ${what}. Send only plain data`,
        ),
      ),
    decode(bytes) {
      const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      return buffer.subarray(0, START.length).equals(START)
        ? (decodePlain(buffer.toString()) as Command)
        : older.decode(bytes);
    },
  };
}

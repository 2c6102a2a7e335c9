// A restore reads thousands of objects and some large ones. A lost request or a broken download must not end it.
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { PlaceError } from "./port.ts";

export interface Download {
  readonly etag: string | undefined;
  readonly body: Readable;
}

/** A leader soon begins its round again. */
const PAUSES_MS = [100, 500, 2_000];
/** A restore would have to start over, so it waits a minute for a store that has answered before. */
const PATIENT_PAUSES_MS = [...PAUSES_MS, ...Array.from({ length: 12 }, () => 5_000)];
const REPORT_MS = 2_000;

export class S3Reads {
  readonly #onRetry: ((line: string) => void) | undefined;
  #pausesMs = PAUSES_MS;
  #reportedAt = Number.NEGATIVE_INFINITY;

  /** @param onRetry with it, somebody watches, and reads are patient */
  constructor(onRetry?: (line: string) => void) {
    this.#onRetry = onRetry;
  }

  /** @throws PlaceError */
  async repeat<Result>(read: () => Promise<Result>): Promise<Result> {
    for (let failures = 0; ; failures += 1) {
      try {
        const result = await read();
        if (this.#onRetry !== undefined) this.#pausesMs = PATIENT_PAUSES_MS;
        return result;
      } catch (error) {
        if (error instanceof PlaceError) throw error;
        const pauseMs = this.#pausesMs[failures];
        const why = `the backup storage cannot be reached (${reasonOf(error as Error)})`;
        if (pauseMs === undefined) throw new PlaceError(why, { cause: error });
        if (failures > 0) this.#report(`${why}; trying again …`);
        await sleep(pauseMs);
      }
    }
  }

  /**
   * Gives the body of an answer, and goes on where it breaks.
   *
   * @param from asks for the same object from this byte on
   */
  async *download(
    first: Download,
    from: (offset: number) => Promise<Download | undefined>,
  ): AsyncGenerator<Uint8Array> {
    let chunks: AsyncIterator<Uint8Array> | undefined = first.body[Symbol.asyncIterator]();
    let offset = 0;
    const next = async (): Promise<Uint8Array | undefined> => {
      chunks ??= restOf(first, await from(offset))[Symbol.asyncIterator]();
      try {
        const { done, value } = await chunks.next();
        return done === true ? undefined : value;
      } catch (error) {
        chunks = undefined;
        throw error;
      }
    };
    try {
      for (let chunk = await this.repeat(next); chunk !== undefined; chunk = await this.repeat(next)) {
        offset += chunk.length;
        yield chunk;
      }
    } finally {
      await chunks?.return?.();
    }
  }

  #report(line: string): void {
    if (performance.now() - this.#reportedAt < REPORT_MS) return;
    this.#reportedAt = performance.now();
    this.#onRetry?.(line);
  }
}

/** A leader may write an object again. The same content then has other bytes, because each encryption is random. */
function restOf(first: Download, rest: Download | undefined): Readable {
  if (rest !== undefined && rest.etag === first.etag) return rest.body;
  rest?.body.destroy();
  throw new PlaceError(
    "its download was interrupted, and the backup storage no longer has the same bytes. Try again",
  );
}

function reasonOf({ message, cause }: Error): string {
  return (cause instanceof Error && reasonOf(cause)) || message;
}

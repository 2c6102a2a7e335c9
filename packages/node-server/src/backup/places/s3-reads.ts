// A restore reads thousands of objects and some large ones. A lost request or a broken download must not end it.
import { setTimeout as sleep } from "node:timers/promises";
import { PlaceError } from "./port.ts";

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
        const why = `the store cannot be reached (${reasonOf(error as Error)})`;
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
  async *download(first: Response, from: (offset: number) => Promise<Response>): AsyncGenerator<Uint8Array> {
    let reader = first.body?.getReader();
    let offset = 0;
    const next = async (): Promise<Uint8Array | undefined> => {
      reader ??= (await restOf(first, await from(offset))).body?.getReader();
      try {
        return (await reader?.read())?.value;
      } catch (error) {
        reader = undefined;
        throw error;
      }
    };
    try {
      for (let chunk = await this.repeat(next); chunk !== undefined; chunk = await this.repeat(next)) {
        offset += chunk.length;
        yield chunk;
      }
    } finally {
      await reader?.cancel().catch(() => undefined);
    }
  }

  #report(line: string): void {
    if (performance.now() - this.#reportedAt < REPORT_MS) return;
    this.#reportedAt = performance.now();
    this.#onRetry?.(line);
  }
}

/** A leader may write an object again. The same content then has other bytes, because each encryption is random. */
async function restOf(first: Response, rest: Response): Promise<Response> {
  if (rest.status === 206 && rest.headers.get("etag") === first.headers.get("etag")) return rest;
  await rest.body?.cancel();
  throw new PlaceError("its download broke, and the store no longer has the same bytes. Try again");
}

function reasonOf({ message, cause }: Error): string {
  return (cause instanceof Error && reasonOf(cause)) || message;
}

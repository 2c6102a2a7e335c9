import { S3mini } from "s3mini";
import type { Place } from "./port.ts";

/** A larger object is sent in parts, of which one is in memory. S3 takes 10 000 parts. */
const PART_BYTES = 8 << 20;
/** An answer must begin within this time, plus the time of the request's body at 100 KB/s. */
const ANSWER_MS = 10_000;
const BYTES_PER_MS = 100;
const TYPE = "application/octet-stream";

/** A bucket of S3, or of a server that speaks its protocol. */
export class S3Place implements Place {
  readonly #client: S3mini;
  readonly #prefix: string;

  /** @param prefix empty, or with a slash at its end */
  constructor(
    bucket: Record<"accessKeyId" | "secretAccessKey" | "region" | "endpoint", string>,
    prefix: string,
  ) {
    this.#client = new S3mini({ ...bucket, fetch: fetchInTime });
    this.#prefix = prefix;
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const key = this.#prefix + name;
    const sent: Awaited<ReturnType<S3mini["uploadPart"]>>[] = [];
    let upload: string | undefined;
    try {
      for await (const part of partsOf(data)) {
        if (upload === undefined && part.length < PART_BYTES) {
          await (await this.#client.putObject(key, part, TYPE)).arrayBuffer();
          return;
        }
        upload ??= await this.#client.getMultipartUploadId(key, TYPE);
        if (part.length > 0) sent.push(await this.#client.uploadPart(key, upload, part, sent.length + 1));
      }
      if (upload !== undefined) await this.#client.completeMultipartUpload(key, upload, sent);
    } catch (error) {
      if (upload !== undefined) await this.#client.abortMultipartUpload(key, upload).catch(() => undefined);
      throw error;
    }
  }

  async get(name: string): Promise<AsyncIterable<Uint8Array> | undefined> {
    return (await this.#client.getObjectResponse(this.#prefix + name))?.body ?? undefined;
  }

  async *list(folder: string, after = ""): AsyncGenerator<string> {
    const prefix = this.#prefix + folder;
    const start = after === "" ? {} : { "start-after": prefix + after };
    let token: string | undefined;
    do {
      const page = await this.#client.listObjectsPaged(
        "/",
        prefix,
        1_000,
        token,
        token === undefined ? start : {},
      );
      if (!page?.objects) throw new Error(`the bucket ${this.#client.bucketName} does not exist`);
      for (const { Key } of page.objects) yield Key.slice(prefix.length);
      token = page.nextContinuationToken;
    } while (token);
  }

  async remove(names: readonly string[]): Promise<void> {
    if (names.length === 0) return;
    const done = await this.#client.deleteObjects(names.map((name) => this.#prefix + name));
    if (done.includes(false)) throw new Error(`the store did not delete ${names[done.indexOf(false)]}`);
  }
}

/** All parts but the last have the same size, which some stores demand. The last may be empty. */
async function* partsOf(data: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let waiting: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of data) {
    waiting.push(chunk);
    for (bytes += chunk.length; bytes >= PART_BYTES; bytes -= PART_BYTES) {
      const all = Buffer.concat(waiting);
      waiting = [all.subarray(PART_BYTES)];
      yield all.subarray(0, PART_BYTES);
    }
  }
  yield Buffer.concat(waiting);
}

/** The limit ends with the answer's head, because a download may take long. */
const fetchInTime: typeof fetch = async (url, request) => {
  const giveUp = new AbortController();
  const bytes = request?.body instanceof Uint8Array ? request.body.length : 0;
  const timer = setTimeout(
    () => giveUp.abort(new Error("the store does not answer")),
    ANSWER_MS + bytes / BYTES_PER_MS,
  );
  try {
    return await fetch(url, { ...request, signal: giveUp.signal });
  } finally {
    clearTimeout(timer);
  }
};

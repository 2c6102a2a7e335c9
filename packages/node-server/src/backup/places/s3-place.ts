import { S3mini } from "s3mini";
import { type Place, PlaceError } from "./port.ts";
import { type S3Access, s3Fetch } from "./s3-fetch.ts";
import { S3Reads } from "./s3-reads.ts";

/** A larger object is sent in parts, of which one is in memory. S3 takes 10 000 parts. */
const PART_BYTES = 8 << 20;
const TYPE = "application/octet-stream";
/** The bucket may have other programs' uploads too. */
const OWN_SUFFIX = ".age";

type Upload = Record<"Key" | "UploadId" | "Initiated", string>;

/** The answer to ListMultipartUploads. s3mini passes it on as it is, whatever its own type says. */
interface Uploads {
  readonly ListMultipartUploadsResult?: {
    readonly Upload?: Upload | Upload[];
    readonly IsTruncated?: string;
  };
}

/** A bucket of S3, or of a server that speaks its protocol. */
export class S3Place implements Place {
  readonly #client: S3mini;
  readonly #prefix: string;
  readonly #reads: S3Reads;

  /**
   * @param endpoint the bucket's URL
   * @param prefix empty, or with a slash at its end
   */
  constructor(endpoint: string, prefix: string, access: S3Access, onRetry?: (line: string) => void) {
    // Without credentials, the client leaves the signature to its `fetch`.
    this.#client = new S3mini({ endpoint, accessKeyId: "", secretAccessKey: "", fetch: s3Fetch(access) });
    this.#prefix = prefix;
    this.#reads = new S3Reads(onRetry);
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
    const key = this.#prefix + name;
    const answer = await this.#reads.repeat(() => this.#client.getObjectResponse(key));
    if (answer === null) return undefined;
    return this.#reads.download(answer, (offset) => this.#client.getObjectRaw(key, false, offset));
  }

  async *list(folder: string, after = ""): AsyncGenerator<string> {
    const prefix = this.#prefix + folder;
    const start = after === "" ? {} : { "start-after": prefix + after };
    let token: string | undefined;
    do {
      const page = await this.#reads.repeat(() =>
        this.#client.listObjectsPaged("/", prefix, 1_000, token, token === undefined ? start : {}),
      );
      if (!page?.objects) throw new PlaceError(`the bucket ${this.#client.bucketName} does not exist`);
      for (const { Key } of page.objects) yield Key.slice(prefix.length);
      token = page.nextContinuationToken;
    } while (token);
  }

  async remove(names: readonly string[]): Promise<void> {
    if (names.length === 0) return;
    const done = await this.#client.deleteObjects(names.map((name) => this.#prefix + name));
    if (done.includes(false)) throw new Error(`the store did not delete ${names[done.indexOf(false)]}`);
  }

  /** It lists the uploads of the whole bucket, because MinIO takes no prefix here. */
  async sweep(before: number): Promise<void> {
    for (let after = {}; ; ) {
      const page = ((await this.#client.listMultipartUploads("/", "", "GET", after)) as Uploads)
        .ListMultipartUploadsResult;
      const uploads = [page?.Upload ?? []].flat();
      for (const { Key, UploadId, Initiated } of uploads)
        if (Key.startsWith(this.#prefix) && Key.endsWith(OWN_SUFFIX) && Date.parse(Initiated) < before)
          await this.#client.abortMultipartUpload(Key, UploadId);
      const last = uploads.at(-1);
      if (last === undefined || page?.IsTruncated !== "true") return;
      after = { "key-marker": last.Key, "upload-id-marker": last.UploadId };
    }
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

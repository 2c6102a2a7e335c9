import { Readable } from "node:stream";
import type { ListMultipartUploadsRequest, ListObjectsV2Request, S3 } from "@aws-sdk/client-s3";
import { type Place, PlaceError } from "./port.ts";
import type { S3Access } from "./s3-client.ts";
import { type Download, S3Reads } from "./s3-reads.ts";

/** A larger object is sent in parts, one at a time. S3 takes 10 000 parts. */
const PART_BYTES = 8 << 20;
const KEYS_PER_DELETION = 1_000;
/** The bucket may have other programs' uploads too. */
const OWN_SUFFIX = ".age";

/** A bucket of S3, or of a server that speaks its protocol. */
export class S3Place implements Place {
  readonly failsIfGone = true;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #access: S3Access;
  readonly #reads: S3Reads;
  #client: S3 | undefined;

  /** @param prefix empty, or with a slash at its end */
  constructor(bucket: string, prefix: string, access: S3Access, onRetry?: (line: string) => void) {
    this.#bucket = bucket;
    this.#prefix = prefix;
    this.#access = access;
    this.#reads = new S3Reads(onRetry);
  }

  get address(): string {
    const { endpoint, region, credentials } = this.#access;
    const prefix = this.#prefix.split("/").slice(0, -1).map(encodeURIComponent).join("/");
    const server = endpoint.replace(/\/\/[^/]*@/, "//");
    const role = credentials === undefined ? "&credentials=machine" : "";
    return `s3://${this.#bucket}/${prefix}?endpoint=${server}&region=${region}${role}`;
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const { Upload } = await import("./s3-client.ts");
    const Body = Readable.from(data, { objectMode: false });
    const params = { ...this.#at(name), Body, ContentType: "application/octet-stream" };
    await this.#ask((client) => new Upload({ client, params, partSize: PART_BYTES, queueSize: 1 }).done());
  }

  async get(name: string): Promise<AsyncIterable<Uint8Array> | undefined> {
    const open = (offset: number): Promise<Download | undefined> =>
      this.#ask(async (client) => {
        const rest = offset > 0 && { Range: `bytes=${offset}-` };
        const answer = await client.getObject({ ...this.#at(name), ...rest }).catch(unlessMissing);
        return answer && { etag: answer.ETag, body: answer.Body as Readable };
      });
    const first = await this.#reads.repeat(() => open(0));
    return first && this.#reads.download(first, open);
  }

  async *list(folder: string, after = ""): AsyncGenerator<string> {
    const Prefix = this.#prefix + folder;
    let from: object | undefined = after === "" ? {} : { StartAfter: Prefix + after };
    while (from !== undefined) {
      const asked: ListObjectsV2Request = { Bucket: this.#bucket, Prefix, ...from };
      const page = await this.#reads.repeat(() => this.#ask((client) => client.listObjectsV2(asked)));
      for (const { Key = "" } of page.Contents ?? []) yield Key.slice(Prefix.length);
      from = page.NextContinuationToken ? { ContinuationToken: page.NextContinuationToken } : undefined;
    }
  }

  async remove(names: readonly string[]): Promise<void> {
    for (let at = 0; at < names.length; at += KEYS_PER_DELETION) {
      const Objects = names.slice(at, at + KEYS_PER_DELETION).map((name) => ({ Key: this.#prefix + name }));
      const { Errors: [failed] = [] } = await this.#ask((client) =>
        client.deleteObjects({ Bucket: this.#bucket, Delete: { Objects, Quiet: true } }),
      );
      if (failed !== undefined)
        throw new Error(`the backup storage did not delete ${failed.Key}: ${failed.Code}`);
    }
  }

  /** It lists the uploads of the whole bucket, because MinIO takes no prefix here. */
  async sweep(before: number): Promise<void> {
    const Bucket = this.#bucket;
    for (let after: object | undefined = {}; after !== undefined;) {
      const asked: ListMultipartUploadsRequest = { Bucket, ...after };
      const page = await this.#ask((client) => client.listMultipartUploads(asked));
      for (const { Key = "", UploadId, Initiated } of page.Uploads ?? []) {
        if (Key.startsWith(this.#prefix) && Key.endsWith(OWN_SUFFIX) && Number(Initiated) < before)
          await this.#ask((client) => client.abortMultipartUpload({ Bucket, Key, UploadId }));
      }
      after = page.IsTruncated
        ? { KeyMarker: page.NextKeyMarker, UploadIdMarker: page.NextUploadIdMarker }
        : undefined;
    }
  }

  #at(name: string): { Bucket: string; Key: string } {
    return { Bucket: this.#bucket, Key: this.#prefix + name };
  }

  /** @throws PlaceError if the store refuses, which a repeat would not change */
  async #ask<Result>(request: (client: S3) => Promise<Result>): Promise<Result> {
    const { s3Client } = await import("./s3-client.ts");
    try {
      return await request((this.#client ??= s3Client(this.#access)));
    } catch (error) {
      throw (await this.#refusalIn(error as StoreFailure)) ?? error;
    }
  }

  async #refusalIn({ name, message, $metadata }: StoreFailure): Promise<PlaceError | undefined> {
    if (name === "NoSuchBucket") return new PlaceError(`the bucket ${this.#bucket} does not exist`);
    if (name === "CredentialsProviderError")
      return new PlaceError(`this machine has no credentials for S3: ${message}`);
    const status = $metadata?.httpStatusCode ?? 0;
    if (![301, 400, 401, 403].includes(status)) return undefined;
    const isTemporary = (await this.#access.credentials?.())?.sessionToken !== undefined;
    const advice =
      isTemporary && /Token|AccessKey|AccessDenied/.test(name)
        ? ". The temporary credentials may have expired: keep new ones in AWS_SHARED_CREDENTIALS_FILE"
        : "";
    return new PlaceError(`S3 returned ${status} – ${name} (${message})${advice}`);
  }
}

type StoreFailure = Error & { readonly $metadata?: { readonly httpStatusCode?: number } };

function unlessMissing(error: Error): undefined {
  if (error.name !== "NoSuchKey") throw error;
}

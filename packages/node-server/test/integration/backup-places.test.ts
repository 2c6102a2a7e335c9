import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { S3 } from "@aws-sdk/client-s3";
import { AssumeRoleCommand, STSClient } from "@aws-sdk/nested-clients/sts";
import { assertNo, startS3 } from "@quorumbook/test-support";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { placeOf } from "../../src/backup/places/place.ts";

const folder = await mkdtemp(join(tmpdir(), "quorumbook-places-"));
const s3 = await startS3(join(folder, "s3"), "bucket");
afterAll(async () => {
  await s3?.stop();
  await rm(folder, { recursive: true, force: true });
});

const {
  AWS_ENDPOINT_URL: endpoint = "",
  AWS_ACCESS_KEY_ID: accessKeyId = "",
  AWS_SECRET_ACCESS_KEY: secretAccessKey = "",
} = s3?.env ?? {};
const access = {
  endpoint,
  region: "us-east-1",
  defaultsMode: "standard",
  credentials: { accessKeyId, secretAccessKey },
} as const;
const aws = new S3({ ...access, forcePathStyle: true });
const drafts = async () => (await readdir(join(folder, "place/.drafts"))).length;
const uploads = async () => (await aws.listMultipartUploads({ Bucket: "bucket" })).Uploads?.length ?? 0;

describe.each([
  { name: "a folder", address: join(folder, "place"), unfinished: drafts },
  ...(s3 === undefined ? [] : [{ name: "S3", address: "s3://bucket/my books/one", unfinished: uploads }]),
])("$name", ({ address, unfinished }) => {
  const place = placeOf(address, s3?.env ?? {}, "the address");
  const namesIn = (prefix: string, after?: string) => Array.fromAsync(place.list(prefix, after));

  test.each([0, 8 << 20, (17 << 20) + 1])("keeps an object of %i bytes", async (length) => {
    const bytes = randomBytes(length);
    await place.put(`sizes/${length}`, Readable.from([bytes.subarray(0, 5), bytes.subarray(5)]));
    const stored = await buffer((await place.get(`sizes/${length}`))!);
    assertNo("lost or doubled write", () => expect(stored.equals(bytes)).toBe(true));
  });

  test("has nothing of an object whose source failed", async () => {
    async function* failing() {
      yield Buffer.alloc(9 << 20);
      throw new Error("the source failed");
    }
    await expect(place.put("failed/one", failing())).rejects.toThrow("the source failed");
    expect([await place.get("failed/one"), await namesIn("failed/")]).toEqual([undefined, []]);
  });

  test("deletes what a killed process has left of an object, but no recent upload", async () => {
    const [stalled, killed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    async function* stalling() {
      yield Buffer.alloc(9 << 20);
      stalled.resolve();
      await killed.promise;
    }
    const put = place.put("killed/one.age", stalling()).catch(() => undefined);
    await stalled.promise;
    await expect.poll(unfinished).toBe(1);
    await place.sweep(Date.now() - 600_000);
    expect(await unfinished()).toBe(1);
    await place.sweep(Date.now() + 600_000);
    expect(await unfinished()).toBe(0);
    killed.reject(new Error("killed"));
    await put;
  });

  test("lists in order from any name on, and removes", async () => {
    const names = ["a/1", "a/2", "b/1", "b/3", "c/1"];
    for (const name of names.toReversed()) await place.put(`list/${name}`, Readable.from([Buffer.of(1)]));
    expect(await namesIn("list/")).toEqual(names);
    expect(await namesIn("list/", "b/2")).toEqual(["b/3", "c/1"]);
    await place.remove(["list/a/1", "list/c/1", "list/never"]);
    expect(await namesIn("list/")).toEqual(["a/2", "b/1", "b/3"]);
  });
});

if (s3 !== undefined) {
  const put = (env: object, name: string) =>
    placeOf("s3://bucket", { ...s3.env, ...env }, "the address").put(name, Readable.from([Buffer.of(1)]));

  test("temporary credentials work with their session token, and only with it", async () => {
    const role = { RoleArn: "arn:xxx:xxx:xxx:xxxx", RoleSessionName: "backup" };
    const { Credentials: given } = await new STSClient(access).send(new AssumeRoleCommand(role));
    const keys = { AWS_ACCESS_KEY_ID: given?.AccessKeyId, AWS_SECRET_ACCESS_KEY: given?.SecretAccessKey };
    await put({ ...keys, AWS_SESSION_TOKEN: given?.SessionToken }, "temporary");
    await expect(put(keys, "temporary")).rejects.toThrow("S3 returned 403");
  });

  test("a file of credentials is read for each request, and a refused token names the way out", async () => {
    const file = join(folder, "credentials");
    const env = { AWS_ENDPOINT_URL: endpoint, AWS_SHARED_CREDENTIALS_FILE: file, AWS_PROFILE: "backup" };
    const place = placeOf("s3://bucket", env, "the address");
    const putWith = async (...lines: string[]) => {
      await writeFile(file, [...lines, "[default]", "aws_access_key_id = other"].join("\r\n"));
      await place.put("renewed", Readable.from([Buffer.of(1)]));
    };
    const secret = `aws_secret_access_key=${secretAccessKey}`;
    await expect(putWith()).rejects.toThrow("has no aws_access_key_id in [backup]");
    await expect(
      putWith("[backup]", "aws_access_key_id = ended", secret, "aws_session_token = old"),
    ).rejects.toThrow("may have expired");
    await putWith("[backup]", `aws_access_key_id = ${accessKeyId}`, secret);
  });

  /** The bucket behind a proxy, which ends a connection once it has passed on the bytes that `limit` allows it. */
  async function behindProxy(limit: (connection: number) => number) {
    let connections = 0;
    const proxy = createServer((client) => {
      let left = limit(connections++);
      const store = connect(Number(new URL(endpoint).port), "127.0.0.1");
      for (const socket of [client, store]) socket.on("error", () => undefined);
      client.on("close", () => store.destroy()).pipe(store);
      store.on("data", (data: Buffer) => {
        if (left > data.length) client.write(data);
        else if (left >= 0) client.end(data.subarray(0, left));
        left -= data.length;
      });
    }).listen(0, "127.0.0.1");
    await once(proxy, "listening");
    onTestFinished(() => void proxy.close());
    const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    return placeOf(`s3://bucket?endpoint=${url}`, s3?.env ?? {}, "the address");
  }
  const direct = placeOf("s3://bucket", s3.env, "the address");
  const putLarge = async (name: string) => {
    const bytes = randomBytes(3 << 20);
    await direct.put(name, Readable.from([bytes]));
    return bytes;
  };

  test("a download goes on where it broke, as often as it gets further, and a list is read again", async () => {
    const bytes = await putLarge("cut/one");
    const place = await behindProxy((connection) => (connection === 0 ? 700 : 500_000));
    expect(await Array.fromAsync(place.list("cut/"))).toEqual(["one"]);
    const stored = await buffer((await place.get("cut/one"))!);
    assertNo("lost or doubled write", () => expect(stored.equals(bytes)).toBe(true));
  });

  test("a broken download is not continued with another object's bytes", async () => {
    await putLarge("replaced");
    const data = await (await behindProxy(() => 500_000)).get("replaced");
    await putLarge("replaced");
    await expect(buffer(data!)).rejects.toThrow("no longer has the same bytes");
  });

  test("a download that gets no further ends", async () => {
    await putLarge("stuck");
    const place = await behindProxy((connection) => (connection === 0 ? 500_000 : 10));
    await expect(buffer((await place.get("stuck"))!)).rejects.toThrow("the backup storage cannot be reached");
  });

  test("a bucket takes the manual's lifecycle rule", async () => {
    const manual = await readFile(new URL("../../../../docs/operate/backup.md", import.meta.url), "utf8");
    const LifecycleConfiguration = JSON.parse(/```json\n(\{"Rules".*?)```/s.exec(manual)![1]!);
    await aws.createBucket({ Bucket: "locked", ObjectLockEnabledForBucket: true });
    await aws.putBucketLifecycleConfiguration({ Bucket: "locked", LifecycleConfiguration });
    expect(await aws.getBucketLifecycleConfiguration({ Bucket: "locked" })).toMatchObject(
      LifecycleConfiguration,
    );
  });

  test("other programs' unfinished uploads in the bucket stay", async () => {
    for (const key of ["theirs/one.age", "ours/film.mp4"])
      await aws.createMultipartUpload({ Bucket: "bucket", Key: key });
    await placeOf("s3://bucket/ours", s3.env, "the address").sweep(Date.now() + 600_000);
    expect(await uploads()).toBe(2);
  });
}

import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { startS3 } from "@quorumbook/test-support";
import { AwsClient } from "aws4fetch";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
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
const aws = new AwsClient({ accessKeyId, secretAccessKey, region: "us-east-1", service: "s3" });
const drafts = async () => (await readdir(join(folder, "place/.drafts"))).length;
const uploads = async () =>
  (await (await aws.fetch(`${endpoint}/bucket?uploads`)).text()).split("<Upload>").length - 1;

describe.each([
  { name: "a folder", address: join(folder, "place"), unfinished: drafts },
  ...(s3 === undefined ? [] : [{ name: "S3", address: "s3://bucket/my books/one", unfinished: uploads }]),
])("$name", ({ address, unfinished }) => {
  const place = placeOf(address, s3?.env ?? {}, "the address");
  const namesIn = (prefix: string, after?: string) => Array.fromAsync(place.list(prefix, after));

  test.each([0, 8 << 20, (17 << 20) + 1])("keeps an object of %i bytes", async (length) => {
    const bytes = randomBytes(length);
    await place.put(`sizes/${length}`, Readable.from([bytes.subarray(0, 5), bytes.subarray(5)]));
    expect((await buffer((await place.get(`sizes/${length}`))!)).equals(bytes)).toBe(true);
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
    const answer = await aws.fetch(endpoint, {
      body: "Action=AssumeRole&Version=2011-06-15",
      headers: { "content-type": "application/x-www-form-urlencoded" },
      aws: { service: "sts" },
    });
    const xml = await answer.text();
    const field = (name: string) => new RegExp(`<${name}>(.*?)<`).exec(xml)?.[1];
    const keys = { AWS_ACCESS_KEY_ID: field("AccessKeyId"), AWS_SECRET_ACCESS_KEY: field("SecretAccessKey") };
    await put({ ...keys, AWS_SESSION_TOKEN: field("SessionToken") }, "temporary");
    await expect(put(keys, "temporary")).rejects.toThrow("S3 returned 403");
  });

  test("a read outlasts a lost connection and a busy store", async () => {
    await put({}, "wanted");
    const failing = vi
      .spyOn(globalThis, "fetch")
      .mockRejectedValueOnce(new TypeError("fetch failed"))
      .mockResolvedValueOnce(new Response("", { status: 503 }));
    onTestFinished(() => failing.mockRestore());
    const data = await placeOf("s3://bucket", s3.env, "the address").get("wanted");
    expect(await buffer(data!)).toEqual(Buffer.of(1));
  });

  test("other programs' unfinished uploads in the bucket stay", async () => {
    for (const key of ["theirs/one.age", "ours/film.mp4"])
      await aws.fetch(`${endpoint}/bucket/${key}?uploads`, { method: "POST" });
    await placeOf("s3://bucket/ours", s3.env, "the address").sweep(Date.now() + 600_000);
    expect(await uploads()).toBe(2);
  });
}

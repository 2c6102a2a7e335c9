// What Amazon's S3 does and MinIO does not, played by a stand-in on loopback.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { placeOf } from "../../src/backup/places/place.ts";

type Answer = readonly [status: number, xml: string] | "hang up";
type Asked = IncomingMessage & { readonly query: URLSearchParams; readonly body: Buffer };

const KEYS = { AWS_ACCESS_KEY_ID: "an-id", AWS_SECRET_ACCESS_KEY: "a-secret" };
const failure = (status: number, code: string): Answer => [
  status,
  `<Error><Code>${code}</Code><Message>It is so.</Message></Error>`,
];
const bytes = (length: number) => Readable.from([Buffer.alloc(length, 1)]);

/** @param trouble may answer in place of a store that takes everything */
async function storeWith(trouble: (asked: Asked, number: number) => Answer | undefined) {
  const asked: Asked[] = [];
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("end", () => {
      const body = Buffer.concat(chunks);
      const one = Object.assign(request, { body, query: new URL(request.url!, "http://store").searchParams });
      const usual = request.method === "POST" ? "<Result><UploadId>one</UploadId></Result>" : "";
      const answer = trouble(one, asked.push(one)) ?? [200, usual];
      if (answer === "hang up") request.socket.destroy();
      else response.writeHead(answer[0], { etag: '"tag"' }).end(answer[1]);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const address = `s3://bucket/book?endpoint=${origin}`;
  return { asked, address, place: placeOf(address, KEYS, "the address") };
}

test("each object and each part has the checksum that Object Lock demands", async () => {
  const { asked, place } = await storeWith(() => undefined);
  await place.put("small", bytes(10));
  await place.put("large", bytes(9 << 20));
  const uploads = asked.filter(({ method }) => method === "PUT");
  expect(uploads.map(({ body }) => body.length)).toEqual([10, 8 << 20, 1 << 20]);
  for (const { headers, body } of uploads)
    expect(headers["content-md5"]).toBe(createHash("md5").update(body).digest("base64"));
});

test("an error inside a 200 is no stored object", async () => {
  const { place } = await storeWith(({ method, query }) =>
    method === "POST" && query.has("uploadId") ? failure(200, "InternalError") : undefined,
  );
  await expect(place.put("large", bytes(9 << 20))).rejects.toMatchObject({ name: "InternalError" });
});

test("a part that fails is sent again, and the others are not", async () => {
  const { asked, place } = await storeWith((_, number) =>
    number === 3 ? failure(503, "SlowDown") : undefined,
  );
  await place.put("large", bytes(17 << 20));
  expect(asked.flatMap(({ query }) => query.get("partNumber") ?? [])).toEqual(["1", "2", "2", "3"]);
});

test("a read outlasts a lost connection and a busy store", async () => {
  const answers: Answer[] = ["hang up", failure(503, "SlowDown"), [200, "the object"]];
  const { place } = await storeWith((_, number) => answers[number - 1]);
  expect(String(await buffer((await place.get("wanted"))!))).toBe("the object");
});

test.each([
  [failure(404, "NoSuchBucket"), "the bucket bucket does not exist"],
  [failure(403, "AccessDenied"), "S3 returned 403 – AccessDenied (It is so.)"],
])("a refusal is named, and not asked again (%#)", async (answer, message) => {
  const { asked, place } = await storeWith(() => answer);
  await expect(place.get("wanted")).rejects.toThrow(message);
  expect(asked).toHaveLength(1);
});

test("the machine's credentials are used only if the address asks for them", async () => {
  const { asked, address } = await storeWith(() => undefined);
  // The client finds these first, so it asks no service. The last one forbids that too.
  const machine = {
    ...KEYS,
    AWS_ACCESS_KEY_ID: "the-machine",
    AWS_PROFILE: "",
    AWS_EC2_METADATA_DISABLED: "true",
  };
  for (const [name, value] of Object.entries(machine)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => placeOf(address, {}, "the address")).toThrow("add ?credentials=machine");
  await placeOf(`${address}&credentials=machine`, {}, "the address").put("small", bytes(1));
  expect(asked[0]?.headers.authorization).toContain("Credential=the-machine/");
});

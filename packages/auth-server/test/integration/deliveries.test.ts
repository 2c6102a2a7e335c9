// A message is sent again only if it surely did not arrive.
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer, type Server } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { smtpOutbox } from "../../src/mail/outbox.ts";
import { chatPost } from "../../src/news/chat.ts";
import { post } from "../../src/news/post.ts";
import { mailServer } from "../mail-server.ts";

const MESSAGE = { title: "Round 1", lines: ["Ann wins"], path: "/", lifeSeconds: 0 };
const MAIL = { to: "ann@example.org", siteName: "Club", subject: "Round 1", text: "Ann wins" };

async function addressOf(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const postTo = (origin: string) =>
  post(chatPost("telegram", new URL("/?chat_id=-1", origin), MESSAGE, undefined), [origin]);
const outboxAt = (address: string) =>
  smtpOutbox({ url: new URL(`smtp://${address}`), from: "a@example.org" });

it.each([
  [201, {}, "sent"],
  [302, { location: "/" }, "failed"],
  [400, {}, "failed"],
  [410, {}, "gone"],
  [429, {}, "later"],
  [503, {}, "failed"],
  [503, { "retry-after": "30" }, "later"],
])("the answer %i with %j counts as %s", async (status, headers, type) => {
  const address = await addressOf(createHttpServer((_, answer) => answer.writeHead(status, headers).end()));
  expect(await postTo(`http://${address}`)).toMatchObject({ type });
});

it("repeats a post that was cut in its handshake, but none that was cut later", async () => {
  const address = await addressOf(
    createServer((socket) => socket.once("data", () => socket.resetAndDestroy())),
  );
  expect(await postTo(`https://${address}`)).toMatchObject({ type: "later" });
  expect(await postTo(`http://${address}`)).toMatchObject({ type: "failed" });
});

it.each([
  ["-1001", "sent"],
  ["no chat", "failed"],
])("follows a Telegram group once: if %s exists, the message counts as %s", async (existing, type) => {
  const asked: string[] = [];
  const telegram = createHttpServer((request, answer) => {
    void text(request).then((body) => {
      const id = JSON.parse(body).chat_id;
      asked.push(`${request.url} ${id}`);
      return answer.writeHead(id === existing ? 200 : 400).end('{"parameters":{"migrate_to_chat_id":-1001}}');
    });
  });
  expect(await postTo(`http://${await addressOf(telegram)}`)).toMatchObject({ type });
  expect(asked).toEqual(["/?chat_id=-1 -1", "/?chat_id=-1001 -1001"]);
});

it("repeats a mail to a server that does not greet, and `verify` says why", async () => {
  const outbox = outboxAt(`${await addressOf(createServer((socket) => socket.resume()))}?greetingTimeout=50`);
  expect(await outbox.sendOnce(MAIL)).toMatchObject({ type: "later" });
  expect(await outbox.verify()).toMatch(/greeting/i);
  expect(await smtpOutbox((await mailServer()).settings).verify()).toBeUndefined();
});

it("does not repeat a mail that the server has read without an answer", async () => {
  const server = createServer((socket) => {
    let heard = "";
    socket.write("220 ready\r\n");
    socket.on("data", (bytes) => {
      heard += String(bytes);
      if (heard.endsWith("\r\n.\r\n")) socket.destroy();
      else if (heard.endsWith("DATA\r\n")) socket.write("354 go on\r\n");
      else if (!heard.includes("DATA\r\n")) socket.write("250 ok\r\n");
    });
  });
  expect(await outboxAt(await addressOf(server)).sendOnce(MAIL)).toMatchObject({ type: "failed" });
});

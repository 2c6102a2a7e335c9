import { once } from "node:events";
import { createServer, get } from "node:http";
import { expect, it, onTestFinished } from "vitest";
import { fetchOverHttp1 } from "@quorumbook/server-kit/http1";
import { freePort, testFetch } from "../../src/index.ts";

it.each([
  ["testFetch", async (url: string) => (await testFetch(url)).text()],
  ["the product's own fetch", async (url: string) => (await fetchOverHttp1(url)).text()],
  [
    "node:http",
    (url: string) =>
      once(
        get(url, (response) => response.resume()),
        "close",
      ),
  ],
])("each request by %s has a connection of its own", async (_, request) => {
  let connections = 0;
  const server = createServer((_, response) => response.end()).on("connection", () => (connections += 1));
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  for (let count = 0; count < 10; count++) await request(`http://127.0.0.1:${port}/`);
  expect(connections).toBe(10);
});

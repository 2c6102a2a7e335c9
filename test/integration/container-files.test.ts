import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { freePort, newFolder, runToEnd } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";

const shipped = (path: string) => readFileSync(join(projectRoot, "deploy", path), "utf8");

it("calls the image healthy only while its entry point is ready, and its book is not fenced", async () => {
  const [, command = "[]"] = /^HEALTHCHECK .*\n +CMD (.+)/m.exec(shipped("container/Dockerfile")) ?? [];
  const script = join(projectRoot, "deploy/container/health.mjs");
  const [, ...words] = JSON.parse(command.replace('"/opt/health.mjs"', JSON.stringify(script))) as string[];
  const [cwd, port] = [newFolder("health"), await freePort()];
  const probe = async (env = {}) => (await runToEnd([process.execPath, ...words], { cwd, env })).code;
  expect(await probe({ PORT: `${port}` })).toBe(1);

  let status = 503;
  const server = createServer(({ url }, response) =>
    response.writeHead(url === "/api/ready" ? status : 404).end(),
  );
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  expect(await probe({ PORT: `${port}` })).toBe(1);
  status = 200;
  expect(await probe({ PORT: `${port}` })).toBe(0);
  writeFileSync(join(cwd, "quorumbook.env"), `PORT=${port}\n`);
  expect(await probe()).toBe(0);
  mkdirSync(join(cwd, "data/node1"), { recursive: true });
  writeFileSync(join(cwd, "data/node1/ended"), "");
  expect(await probe()).toBe(1);
});

it("lets no health check ask the outbound proxy", async () => {
  const [port, asked] = [await freePort(), [] as (string | undefined)[]];
  // It is the book and the proxy in one. A proxy is asked for the whole address.
  const server = createServer(({ url }, response) => {
    asked.push(url);
    response.end();
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const env = { PORT: `${port}`, NODE_USE_ENV_PROXY: "1", HTTP_PROXY: `http://127.0.0.1:${port}` };
  const inline = [...shipped("docker/Dockerfile").matchAll(/^HEALTHCHECK .*\n +CMD (.+)/gm)].map(
    ([, command = ""]) => (JSON.parse(command.replace(/:80\d\d/, `:${port}`)) as string[]).slice(1),
  );
  for (const words of [[join(projectRoot, "deploy/container/health.mjs")], ...inline])
    expect((await runToEnd([process.execPath, ...words], { cwd: newFolder("health"), env })).code).toBe(0);
  expect(asked).toEqual(["/api/ready", "/readyz", "/readyz"]);
});

it("gives one machine a new network with IPv6, and a private subnet, which an older Docker needs", () => {
  expect(parse(shipped("container/compose.yaml")).networks.default).toEqual({
    name: expect.not.stringMatching(/_default$/),
    enable_ipv6: true,
    ipam: { config: [{ subnet: expect.stringMatching(/^fd.*\/64$/) }] },
  });
});

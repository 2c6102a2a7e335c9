import { expect, it, onTestFinished, vi } from "vitest";
import { LeftOutWatch } from "../../src/nats/left-out.ts";

it("a server that the leader does not count for three seconds must be restarted", async () => {
  const servers = [1, 2, 3].map((n) => ({ name: `nats${n}`, host: "127.0.0.1", monitorPort: n }));
  const replicas = [{ name: "nats3" }];
  vi.stubGlobal("fetch", async (url: string) =>
    Response.json({ meta_cluster: { leader: "nats2", ...(url.includes(":2/") && { replicas }) } }),
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  let now = 0;
  const watch = new LeftOutWatch(servers, () => now);
  const after = (ms: number) => {
    now += ms;
    return watch.next();
  };
  expect([await after(0), await after(2_000), await after(1_000)]).toEqual([undefined, undefined, "nats1"]);
  replicas.push({ name: "nats1" });
  expect([await after(0), await after(10_000)]).toEqual([undefined, undefined]);
});

import { expect, it, vi } from "vitest";
import { proxyHint } from "../src/proxy-hint.ts";

it("names the setting once, and only for an unlisted local proxy", () => {
  const warn = vi.fn<(message: string) => void>();
  const check = proxyHint((peer) => peer === "10.0.0.20", warn);
  check({ peer: "127.0.0.1", header: () => undefined });
  for (const peer of ["10.0.0.20", "192.0.2.1", "::ffff:172.17.0.1", "172.17.0.1", "127.0.0.1"])
    check({ peer, header: () => "192.0.2.7" });
  expect(warn.mock.calls).toEqual([[expect.stringContaining("QUORUMBOOK_GATEWAY_BALANCERS=172.17.0.1,")]]);
});

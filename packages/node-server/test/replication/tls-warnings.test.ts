import { expect, it, onTestFinished, vi } from "vitest";
import { TlsWarnings } from "../../src/replication/log/tls-warnings.ts";

const REFUSED = "no TLS connection to b: certificate signature failure";

it.each([
  ["a rotation that came just before", -2_000, true, []],
  ["a rotation that came just after", 2_000, true, []],
  ["a rotation that has left a member out", 2_000, false, [REFUSED]],
  ["a rotation long ago", -60_000, true, [REFUSED]],
])("a refused certificate, with %s", (_, renewedMs, reachesAll, warned) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const said: string[] = [];
  const warnings = new TlsWarnings({
    onWarning: (line) => said.push(line),
    reachesAllMembers: () => reachesAll,
  });
  setTimeout(() => warnings.noteRenewal(), 60_000 + renewedMs);
  setTimeout(() => warnings.warn({ message: REFUSED, code: "tls" }), 60_000);
  warnings.warn({ message: "the disk is full" });
  expect(said.splice(0)).toEqual(["the disk is full"]);
  vi.runAllTimers();
  expect(said).toEqual(warned);
});

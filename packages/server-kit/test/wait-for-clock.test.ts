import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readClockWait, waitForClock } from "../src/wait-for-clock.ts";

const HOUR_MS = 3_600_000;
const NOON = Date.parse("2027-08-14T12:00:00Z");

/** Starts a node at noon. Its clock is `offHours` off until the machine has been up for `setAt` seconds. */
async function start({ upAt = 10, offHours = 6, setAt = 30, downHours = 0, isNew = false, systemd = true }) {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-clock-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const dataDir = join(folder, "node1");
  if (!isNew) {
    const writtenAt = new Date(NOON - downHours * HOUR_MS);
    mkdirSync(join(dataDir, "log"), { recursive: true });
    writeFileSync(join(dataDir, "log/segment"), "");
    utimesSync(join(dataDir, "log/segment"), writtenAt, writtenAt);
  }
  let up = upAt;
  const said: string[] = [];
  await waitForClock(
    { dataDir, clockWaitSeconds: readClockWait({}), say: (message) => said.push(message) },
    {
      now: () => NOON + (up < setAt ? offHours * HOUR_MS : 0),
      uptimeSeconds: () => up,
      timeService: async () => (systemd ? `NTP=yes\nNTPSynchronized=${up < setAt ? "no" : "yes"}\n` : ""),
      sleep: async (ms) => {
        up += ms / 1000;
      },
    },
  );
  return { waited: up - upAt, said };
}

test.each([
  ["ahead", {}],
  ["behind", { offHours: -6 }],
  ["ahead, for a new book", { isNew: true }],
  ["ahead, after a night without power", { downHours: 9 }],
  ["ahead, in a container", { systemd: false }],
])("a node waits until the clock is set if it is %s", async (_name, machine) => {
  expect(await start(machine)).toEqual({ waited: 20, said: [expect.stringContaining("up to 110 s")] });
});

test.each([
  ["after a quick reboot", { offHours: 0 }],
  ["if the clock is synchronized", { setAt: 0, downHours: 9 }],
  ["long after the boot", { upAt: 500, systemd: false, downHours: 9 }],
  ["for a new book in a container", { isNew: true, systemd: false }],
])("a node does not wait %s", async (_name, machine) => {
  expect(await start(machine)).toEqual({ waited: 0, said: [] });
});

test("without a time server the wait ends, and the node says which time it takes", async () => {
  const { waited, said } = await start({ setAt: Number.POSITIVE_INFINITY });
  expect(waited).toBe(110);
  expect(said.at(-1)).toMatch(
    /shows 2027-08-14T18:00.* last write was at 2027-08-14T12:00.* takes this time/,
  );
});

test("a wait that is not in seconds is refused", () => {
  expect(() => readClockWait({ QUORUMBOOK_CLOCK_WAIT: "2m" })).toThrow('QUORUMBOOK_CLOCK_WAIT: "2m"');
});

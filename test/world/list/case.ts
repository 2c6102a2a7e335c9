// A case causes an item of the operator's list, does what the item says, and sees it go.
import assert from "node:assert/strict";
import type { Item } from "@quorumbook/server-kit";
import type { Machine } from "../site/machine.ts";
import { Site, type SiteOptions } from "../site/site.ts";
import { within } from "../wait.ts";

const PATIENCE_SECONDS = 120;
const NO_LOGIN = { QUORUMBOOK_USER: undefined, QUORUMBOOK_PASSWORD: undefined };
/** These have alerts of their own, so the metrics must have them too. */
const ALERTED = new Set(["disk-full", "ended", "payouts-held", "unreconciled"]);

/** @param said the words of the remedy that `says` has matched, such as a command */
type Mend = (said: string) => unknown;

export interface Case {
  /** It has one machine by default. */
  readonly site?: SiteOptions;
  /** What the remedy of the case's first kind must say. */
  readonly says: RegExp;
  readonly cause: (site: Site) => Mend | Promise<Mend>;
}

/** @param kinds all of these must be listed together */
export async function playCase(
  kinds: readonly string[],
  { site: options, says, cause }: Case,
): Promise<void> {
  const site = await Site.open({ machines: 1, ...options });
  const mend = await cause(site);
  const { remedy } = await within(PATIENCE_SECONDS, `the list has ${kinds.join(", ")}`, async () => {
    const items = await listAt(site.first);
    const found = kinds.map((wanted) => items.find(({ kind }) => kind === wanted));
    assert.ok(found.every(Boolean), textsOf(items));
    return found[0]!;
  });
  for (const kind of kinds.filter((one) => ALERTED.has(one)))
    assert.match(
      await site.first.askOwn(8091, "/metrics"),
      new RegExp(`^quorumbook_problems{kind="${kind}"} 1$`, "m"),
    );
  await mend(says.exec(remedy)?.[0] ?? assert.fail(`the remedy does not say ${says}: ${remedy}`));
  // An item that could not be checked has not gone.
  await within(PATIENCE_SECONDS, "the items go", async () => {
    const left = (await listAt(site.first)).filter(
      ({ kind, level }) => kinds.includes(kind) || level === "unchecked",
    );
    assert.ok(left.length === 0, textsOf(left));
  });
}

/** What `check` shows there without a login. */
export async function listAt(machine: Machine): Promise<Item[]> {
  const { out, output, code } = await machine.run("check --json", { isQuiet: true, env: NO_LOGIN });
  // A power cut or a kill has ended the command.
  if (code === null) return [];
  assert.ok(out !== "", `check --json ends with ${code} on ${machine.name}, and prints no list:\n${output}`);
  const { items } = JSON.parse(out.split("\n")[0]!) as { items: Item[] };
  assert.equal(code, items.some(({ level }) => level === "fault") ? 1 : 0);
  return items.filter(({ isDismissed }) => isDismissed !== true);
}

export async function restartWith(
  machine: Machine,
  settings: Readonly<Record<string, string>> = {},
): Promise<void> {
  await machine.stop();
  machine.configure(settings);
  await machine.start();
}

function textsOf(items: readonly Item[]): string {
  return items.map(({ kind, text }) => `${kind}: ${text}`).join("\n");
}

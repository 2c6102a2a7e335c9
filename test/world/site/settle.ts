// What must happen once the faults have ended. The operator runs `check`, and does only what it advises.
import assert from "node:assert/strict";
import { BACK_WITHIN_SECONDS, type Law, WELL_WITHIN_SECONDS } from "../laws.ts";
import { note, world } from "../runtime/world.ts";
import { pass, within } from "../wait.ts";
import { newsOf } from "./news.ts";
import type { Site } from "./site.ts";
import { ask } from "./visits.ts";

/** The advice that the operator understands, and what they then do. */
const ADVICE: readonly (readonly [RegExp, (site: Site) => unknown])[] = [
  [/and start it\.|Start the system/, ({ machines }) => machines.map((one) => one.isRunning || one.boot())],
  [/auth-server does not respond.*\n.*start it/, restartAccounts],
  [/confirm-clock/, ({ first }) => first.run("confirm-clock --yes")],
  [/quorumbook set-aside/, setAside],
  [/Install (?:the )?release/, restartHalted],
  [/unfreeze|quorumbook freezes/, unfreeze],
  [/quorumbook reconcile/, reconcile],
  [/has just replaced another/, liftLongHold],
  // Like a repeat of the failed change, this makes a machine that has fallen back try again.
  [/repeat the command, or set another value/, ({ first }) => first.run("settings set BACKUP_DAYS=21")],
  [/rotate-keys --now/, ({ first }) => first.run("rotate-keys --now")],
  [/removed machine.*DATABASE_URL|DATABASE_URL.*removed machine/i, changeDatabaseLogin],
];

/** Holds the site to the laws "back in service" and "advice suffices". */
export async function settle(site: Site): Promise<void> {
  note("operator", "(no fault is left)");
  const noteNews = newsOf("check");
  await Promise.all([
    expectService(site),
    within(WELL_WITHIN_SECONDS, "all is well", () => followAdvice(site, noteNews), "advice suffices"),
  ]);
}

/** Waits for the operator's commands. If they are stuck, as behind a halted book, the operator asks `check` in another terminal. */
export async function finish(site: Site, acts: Promise<unknown>): Promise<void> {
  const noteNews = newsOf("check");
  const haveEnded = async (): Promise<boolean> => {
    if (await Promise.race([acts.then(() => true), pass(10)])) return true;
    await followAdvice(site, noteNews);
    return false;
  };
  await within(WELL_WITHIN_SECONDS, "the operator's commands end", haveEnded, "advice suffices");
}

export async function expectService(
  site: Site,
  seconds = BACK_WITHIN_SECONDS,
  machines = site.machines,
  law: Law = "back in service",
): Promise<void> {
  await Promise.all(
    machines.map((machine) => within(seconds, `Ann bets at ${machine.name}`, () => site.visit(machine), law)),
  );
}

export async function assertFeedsHaveKey(site: Site): Promise<void> {
  const leader = await site.leader();
  const { key } = JSON.parse(leader.read("data/auth/feeds.key")) as { key: string };
  const { status } = await ask(`${leader.url}/api/balance`, { headers: { authorization: `Bearer ${key}` } });
  // A valid key of the feeds is known, but may not read a balance.
  assert.equal(status, 403, `the key of the feeds on ${leader.name} gets the status ${status}`);
}

async function followAdvice(site: Site, noteNews: (text: string) => void): Promise<void> {
  const { code, output } = await site.first.run("check", { isQuiet: true });
  // What could not be checked leaves the exit code at 0, and its advice is to look again.
  const isWell = code === 0 && output.includes("All is well");
  const problems = isWell ? ["All is well."] : (output.match(/^(?:PROBLEM|not checked).*\n.*/gm) ?? [output]);
  problems.forEach(noteNews);
  for (const [advice, follow] of ADVICE) if (advice.test(problems.join("\n"))) await follow(site);
  assert.ok(isWell, output);
  assert.ok(await site.doAllVote(), "the voters are not the operator's machines");
  if (site.hasFeed) await assertFeedsHaveKey(site);
}

/** One machine waits the whole minute out. For a cluster, that would take most of a life's CPU time. */
async function liftLongHold({ first, machines, provider }: Site): Promise<void> {
  if (machines.length === 1 || world.limits.leaseMs !== undefined) return;
  provider.liftHolds();
  await first.run("lift-hold --minutes 1");
}

async function setAside({ first }: Site): Promise<void> {
  // The members that have just been started may yet decide it without any risk.
  await pass(5);
  const [order] = /set-aside \d+ --accept-risk/.exec((await first.run("set-aside")).output) ?? [];
  if (order !== undefined) await first.run(order);
}

/** The bug is mended by now, so a restart stands for the installation of a release. */
async function restartHalted({ first, machines }: Site): Promise<void> {
  const halted =
    (await first.run("check", { isQuiet: true })).output.match(/cannot be applied on .*, but/g)?.join() ?? "";
  for (const machine of machines.filter(({ nodeId }) => halted.includes(nodeId))) {
    await machine.stop();
    await machine.start();
  }
}

/** auth-server stays down once it has found a database without the book's customers, and its machine says so. */
async function restartAccounts({ machines }: Site): Promise<void> {
  for (const machine of machines) {
    if (!machine.server?.output.includes("auth has stopped (a wrong setting)")) continue;
    await machine.stop();
    await machine.start();
  }
}

async function unfreeze({ first }: Site): Promise<void> {
  for (const [number] of (await first.must("freezes")).matchAll(/^\d+/gm))
    await first.run(`unfreeze ${number} --reason mended`);
}

/** The provider's statement has no dates, so the operator states that it covers the lost time. */
export async function lostPeriod(machine: Site["first"]): Promise<string> {
  const { output } = await machine.run("reconcile");
  const [, until = "2020-01-02"] = /lacks the time from \S+ to (\S+Z)/.exec(output) ?? [];
  return `--period 2020-01-01..${until}`;
}

async function reconcile({ first, provider }: Site): Promise<void> {
  first.write("statement.csv", provider.statement);
  const { output } = await first.run(`reconcile statement.csv ${await lostPeriod(first)}`);
  // A survivor of `recover` may have given a lost payment's number to another one. This follows docs/guides/statements.md.
  const clashes = /(tx_\d+) +(\w+) +([\d.]+) +(id:\d+) +(\d+) +NEEDS A PERSON: The book has (?:it|another)/g;
  for (const [, reference, kind, amount, customer, payment] of output.matchAll(clashes)) {
    await first.run(`payment enter ${kind} ${customer} ${amount} --lost --reference ${reference}`);
    await first.run(`payment fail ${payment} --despite-claim --reason recovered`);
  }
}

/** Makes a second login and sets it, as docs/operate/settings.md says. */
export async function changeDatabaseLogin({ first, database }: Site): Promise<void> {
  const user = `book${database.users.size + 1}`;
  database.users.add(user);
  await first.run("settings set DATABASE_URL", { input: `${database.url(user)}\n` });
}

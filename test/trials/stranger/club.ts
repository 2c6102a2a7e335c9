import assert from "node:assert/strict";
import { waitFor } from "@quorumbook/test-support";
import { addSettings, answering, invitation, openBucket } from "./book.ts";
import { ADDRESS, HOME, type Machine } from "./machine.ts";
import { Person } from "./person.ts";

const HOUR_MS = 3_600_000;
/** Every feed needs the Internet. */
const NO_FEED = [/matches come from/, "none"] as const;

export async function followClub(machine: Machine): Promise<void> {
  const page = machine.page("docs/start/club.md");
  await machine.enter("quorumbook");
  await machine.run(page.next("npm pack"), { isOnline: true });
  await machine.run(page.next("npm install --global"));

  machine.expectWarnings(/plain HTTP/);
  const club = answering(machine, page.next("quorumbook init"), [NO_FEED, [/backup/, "/backups/club"]]);
  await club.ready();
  await club.says(`http://${ADDRESS}:8080/admin/club#sign-in=`);
  machine.cwd = `${HOME}/club`;
  const admin = Person.from(club.output);
  await scorePick(admin);
  assert.match(await machine.run(page.next("reset-link")), /reset/);
  await machine.interrupt(club);

  assert.match(await machine.run(page.next("quorumbook service")), /ExecStart=/);
  machine.checkLogs();

  // A rented server is another machine, which has no club yet.
  await machine.run("mv ~/club ~/first-club");
  machine.cwd = HOME;
  page.skip("needs the Internet", "apt-get");
  page.skip("needs systemd", "systemctl disable");
  const bucket = await openBucket(machine, "kickers-backup");
  await machine.finish(answering(machine, bucket.adapt(page.next("quorumbook init")), [NO_FEED]));
  machine.cwd = `${HOME}/club`;
  addSettings(machine, bucket.settings);
  assert.match(await machine.run(page.next("quorumbook service")), /ExecStart=/);
  page.skip("needs systemd", "systemctl enable", "journalctl");
  page.end();
}

/** A member picks the result of a match, and gets points for it. */
async function scorePick(admin: Person): Promise<void> {
  const member = await new Person("ann").enter("register", await invitation(admin));
  const match = {
    ref: "match-1",
    competition: "League",
    round: "Matchday 1",
    participants: ["North", "South"],
    startsAt: new Date(Date.now() + HOUR_MS).toISOString(),
    markets: [{ type: "1x2", pricing: { odds: [1.5, 4, 6] } }],
  };
  await admin.call("fixtures", { fixtures: [match] });
  const asks = await waitFor("the round opens", async () => {
    const round = await member.call<{ missing: number }>("round");
    return round.missing === 1 && JSON.stringify(round);
  });
  await member.call("fixtures/1/pick", asks.includes('"asks":"score"') ? { score: [1, 0] } : { winner: 1 });
  await admin.call("fixtures/1/start", { startsAt: new Date().toISOString() });
  await admin.call("fixtures/1/facts", { facts: { state: "final", score: [1, 0] } });
  await waitFor("the pick has scored", async () => {
    const { own } = await member.call<{ own?: { points: number } }>("points/grid");
    return own !== undefined && own.points > 0;
  });
}

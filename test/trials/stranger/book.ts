// Steps that several pages share.
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { type Program, startS3 } from "@quorumbook/test-support";
import type { Machine } from "./machine.ts";
import { Person } from "./person.ts";

/** A question of `init` ends with its default. */
const QUESTION = /([^\n]*) \[[^\]\n]*\] /;
let bettors = 0;

/** Runs a command in a terminal, and presses Enter at each question that has no answer here. */
export function answering(
  machine: Machine,
  command: string,
  answers: readonly (readonly [RegExp, string])[],
): Program {
  const program = machine.launchInTerminal(command);
  let seen = 0;
  program.child.stdout?.on("data", () => {
    const question = new RegExp(`${QUESTION.source}$`).exec(program.output.slice(seen))?.[1];
    if (question === undefined) return;
    seen = program.output.length;
    program.child.stdin?.write(`${answers.find(([asked]) => asked.test(question))?.[1] ?? ""}\n`);
  });
  return program;
}

export async function start(machine: Machine, command = "quorumbook start"): Promise<Program> {
  const book = machine.launchInTerminal(command);
  await book.ready();
  return book;
}

export function addSettings(machine: Machine, settings: Readonly<Record<string, string>>): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  appendFileSync(machine.file("quorumbook.env"), lines.join(""));
}

/** Starts an S3 server. @returns its settings, its folder, and what makes a command use a folder if there is no such server */
export async function openBucket(machine: Machine, bucket: string) {
  const server = await startS3(machine.file(`/srv/${bucket}`), bucket);
  return {
    settings: { AWS_REGION: "us-east-1", ...server?.env },
    folder: server === undefined ? `/backups/${bucket}` : `/srv/${bucket}/data/${bucket}`,
    adapt: (command: string) => (server === undefined ? command.replace("s3://", "/backups/") : command),
  };
}

/** Fetches the site through Caddy, with the certificate that `start` names. */
export async function expectHttps(machine: Machine, book: Program, domain: string): Promise<void> {
  const certificate = await book.says(/(\/\S+\/root\.crt)/);
  const page = await machine.run(
    `curl -fsS --retry 10 --retry-all-errors --cacert ${certificate} https://${domain}/`,
  );
  assert.match(page, /<script type="module"/);
}

/** In a book with play money, a new customer bets and wins. */
export async function settleBet(admin: Person, registration: object = {}): Promise<void> {
  await admin.enter("login");
  const game = { question: "Will it rain?", category: "real", outcomes: ["Yes", "No"] };
  const { id } = await admin.call<{ id: number }>("games", game);
  const customer = await new Person(`customer${(bettors += 1)}`).enter("register", registration);
  const bet = await customer.bet(id);
  await admin.call(`games/${id}/close`, {});
  await admin.call(`games/${id}/settle`, { winner: "opt1" });
  await customer.expectWin(bet);
}

export async function invitation(admin: Person): Promise<{ readonly invitation: string }> {
  await admin.enter("login");
  return { invitation: (await admin.call<{ code: string }>("auth/invitations", { uses: 1 })).code };
}

// What `approve` and `customer reference` report, over a desk that only gives responses.
import { confirmed } from "@quorumbook/test-support";
import { Command } from "commander";
import { expect, it } from "vitest";
import { approveCommand } from "../../src/operator/desk/approve-command.ts";
import type { Context, OnDesk } from "../../src/operator/desk/desk-command.ts";
import { personCommands } from "../../src/operator/desk/person-commands.ts";
import { exitCodeOf } from "../../src/operator/lib/exit-code-of.ts";

const SUMMARY = { title: "Set prices", values: [], notes: [], customers: [], warnings: [] };

async function run(commands: object, words: string[]) {
  let text = "";
  const desk = {
    ask: async (request: (given: object) => unknown) => request(commands),
    money: String,
    printsJson: true,
  };
  const output = { answer: (_: unknown, shown: string) => (text = shown), progress: () => undefined };
  const onDesk: OnDesk = (command, action) =>
    void command.action((...given) => action({ desk, output } as unknown as Context, ...(given as never[])));
  const program = new Command();
  approveCommand(program, onDesk);
  personCommands((name) => program.command(name).argument("<name>"), onDesk);
  const code = await program.parseAsync(confirmed(words), { from: "user" }).then(() => 0, exitCodeOf);
  return { code, text };
}

it.each([
  ["PUT", "/api/prices"],
  ["POST", "/api/fixtures"],
])("approve fails if the book has refused a part of %s %s", async (method, path) => {
  const request = { by: "ann", method, path, body: {}, expiresAt: "2030-01-01T12:00:00Z" };
  const approval = `${Buffer.from(JSON.stringify(request)).toString("base64url")}.signature`;
  const approve = (...items: object[]) =>
    run({ call: () => SUMMARY, approve: () => ({ items }) }, ["approve", approval, "--yes"]);
  const [changed, refused] = [
    { result: "changed" },
    { result: "refused", code: "wrong_status", detail: "It is over." },
  ];
  expect(await approve(changed)).toEqual({ code: 0, text: "Approved and carried out." });
  expect(await approve(changed, refused)).toEqual({
    code: 1,
    text: "Approved, but the book has refused this:\n  It is over.",
  });
});

it("customer reference says if the book links no accounts", async () => {
  const shown = async (rules: object) =>
    (
      await run({ rules: () => rules, call: () => ({ accounts: [], breaks: [] }) }, [
        "reference",
        "id:17",
        "A1",
      ])
    ).text;
  expect(await shown({})).toContain("linkAccounts is off");
  expect(await shown({ linkAccounts: true })).toMatch(/^other accounts +none$/);
});

// `quorumbook real-start`: records when a match really began.
import type { Command } from "commander";
import {
  confirm,
  type Context,
  type OnDesk,
  type PreviewOptions,
  withApproval,
  withPreview,
} from "./desk-command.ts";
import { findFixture } from "./find-fixture.ts";
import { readTime } from "./typed-values.ts";

interface Options extends PreviewOptions {
  readonly reason?: string;
}

export function realStartCommand(program: Command, onDesk: OnDesk): void {
  const command = program
    .command("real-start")
    .description("record when a match really began: later bets are void, and a later time restores them")
    .argument("<ref>", "the fixture")
    .argument("<time>", "such as 2027-08-14T15:00:00+01:00", readTime);
  onDesk(
    withApproval(withPreview(command)).option("--reason <text>", "kept in the audit log"),
    recordRealStart,
  );
}

async function recordRealStart(
  { desk, output }: Context,
  ref: string,
  startsAt: string,
  options: Options,
): Promise<void> {
  const { id, name } = await findFixture(desk, ref);
  const { reason } = options;
  const preview = await desk.ask((commands) =>
    commands.call("POST /api/fixtures/:id/start", {
      params: { id },
      query: { dryRun: "true" },
      body: { startsAt },
    }),
  );
  const { voided, restored, picks, hasMore, previewHash = "" } = preview;
  const more = hasMore === true ? " That counts only the first 1000 singles." : "";
  const members = picks === undefined ? "" : ` Members whose picks may change: ${picks}.`;
  const words = `${name} began at ${startsAt}. To void: ${voided}. To restore: ${restored}.${more}${members}`;
  if (!(await confirm(output, options, { json: preview, words }))) return;
  const body = { startsAt, previewHash, ...(reason && { reason }) };
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/fixtures/:id/start", { params: { id }, query: {}, body }, key),
  );
  output.answer(done, `Voided: ${done.voided}. Restored: ${done.restored}.`);
}

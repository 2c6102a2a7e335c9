// Feeds and the terminal send the same requests to a book of either version. Version 9 has no place for their codes.
import type { Command } from "@quorumbook/betting-core";

export function withoutNewerFields(command: Command): Command {
  if (command.type === "changeFixture") {
    const { feed: _feed, code: _code, afterRestore: _afterRestore, ...older } = command;
    return older;
  }
  if (command.type === "resumeGame") {
    const { afterRestore: _afterRestore, ...older } = command;
    return older;
  }
  if (command.type !== "reportFeed" || command.report === undefined) return command;
  const waiting = command.report.waiting.map(({ ref, name, reason }) => ({ ref, name, reason }));
  return { ...command, report: { ...command.report, waiting } };
}

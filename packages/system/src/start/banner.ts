import type { Settings } from "../config/settings.ts";
import type { DataFolder } from "../data-folder/data-folder.ts";
import { membersOf } from "../data-folder/members.ts";
import { commandTable } from "../lib/command-table.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { addressOf } from "./outside.ts";

export function bannerOf(
  settings: Settings,
  { path, marker }: Pick<DataFolder, "path" | "marker">,
  notes: readonly string[],
  isPlain: boolean,
  adminLink: string | undefined,
): string {
  const offers = [
    ["let a room of phones play", isPlain && "start --room"],
    ["import matches", "import FILE"],
    ["learn about feeds", "feed --help"],
    ["watch a live Saturday", "demo"],
    ["read the logs", "logs"],
    ["list the nodes", "cluster status"],
    ["test a failover", membersOf(marker).length > 1 && "cluster kill leader"],
    ["begin again, once stopped", isPlain && "start --fresh"],
  ] as const;
  return [
    "",
    `  Quorumbook is ready:  ${addressOf(settings)}`,
    "",
    ...(adminLink === undefined
      ? []
      : [
          "  Start here. This link signs you in once, within ten minutes, on this machine:",
          `  ${adminLink}`,
          "",
        ]),
    ...notes.map((note) => `  ${note}`.trimEnd()),
    ...(isPlain
      ? [`  ${adminLink ? "Then" : "Sign in there as the admin, and"} open a game on the first page.`]
      : []),
    `  Ctrl-C stops the book. Its data stay in ${path}`,
    "",
    ...commandTable(offers.flatMap(([purpose, words]) => (words ? [[purpose, typedCommand(words)]] : []))),
    "",
  ].join("\n");
}

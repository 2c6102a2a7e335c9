// docs/reference/settings.md, from the declarations that each program's `--help` prints.
import * as auth from "@quorumbook/auth-server";
import * as entryPoint from "@quorumbook/entry-point";
import * as node from "@quorumbook/node-server";
import type { Variables } from "@quorumbook/server-kit";
import { SERVICES } from "@quorumbook/sources";
import { START_VARIABLES } from "@quorumbook/system";
import { filledTemplate, type Table } from "./filled-template.ts";
import { code } from "./markdown.ts";

export function settingsPage(): string {
  const feeds = SERVICES.flatMap(
    ({ settings, title, url, needsKey }): Variables => [
      ...(needsKey ? [[`${settings}_KEY`, "", `your key for ${title}`] as const] : []),
      [`${settings}_URL`, url, `the address of ${title}`],
      [`${settings}_ENCODING`, "utf-8", `the encoding of the responses of ${title}`],
    ],
  );
  return filledTemplate("settings.md", {
    start: tableOf(START_VARIABLES),
    node: tableOf(node.VARIABLES),
    auth: tableOf(auth.VARIABLES),
    entryPoint: tableOf(entryPoint.VARIABLES),
    feeds: tableOf(feeds),
  });
}

function tableOf(variables: Variables): Table {
  return [
    ["variable", "default", "meaning"],
    ...variables.map(([name, fallback, means]) => [
      code(name),
      fallback === undefined ? "required" : fallback && code(fallback),
      means,
    ]),
  ];
}

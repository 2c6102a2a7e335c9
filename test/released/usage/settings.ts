// Settings as people write them, and as `init` does.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { NO_SAFETY_RULES } from "@quorumbook/test-support";
import { PASSWORD, type Site } from "./site.ts";
import type { Uses } from "./use.ts";

const RULES = {
  currency: { code: "GBP", exponent: 2 },
  payments: "cashier",
  welcome: { amount: 0 },
  ...NO_SAFETY_RULES,
};

async function init(site: Site, folder: string, options: string): Promise<object> {
  await site.run(["init", ...options.split(" "), "--yes"], folder);
  const { QUORUMBOOK_RULES = "{}", ...others } = parseEnv(
    readFileSync(join(site.folder, folder, "quorumbook.env"), "utf8"),
  );
  return { ...others, rules: JSON.parse(QUORUMBOOK_RULES) as unknown };
}

export const SETTINGS: Uses = {
  "a book starts from a quorumbook.env that Notepad has saved": async (site) => {
    const lines = [
      "\ufeff# Our book",
      `export PORT=${site.port}`,
      "",
      `QUORUMBOOK_ADMIN="chief:${PASSWORD}"`,
      "QUORUMBOOK_NODES = 1   # a small machine",
      "QUORUMBOOK_SITE_NAME='Jürgen #1'",
      "QUORUMBOOK_DATA=./our data",
      "QUORUMBOOK_RATE_LIMIT=0",
      "QUORUMBOOK_BANKROLL=100000000",
      "QUORUMBOOK_ADMIN_SECOND_FACTOR=0",
      "QUORUMBOOK_FUND=5000000",
      "QUORUMBOOK_BACKUP_URL=",
      "QUORUMBOOK_NO_BACKUP=1",
      "QUORUMBOOK_OUR_OWN_NOTE=ask Kim",
      `QUORUMBOOK_RULES='${JSON.stringify(RULES, null, 2)}'`,
    ];
    site.write("quorumbook.env", `${lines.join("\r\n")}\r\n`);
    await site.start();
    await site.run("guards --second-admin none --here --reason Alone".split(" "));
    const { currency, payments, welcome } = await site.call<typeof RULES>("GET /api/rules", site.admin);
    return { currency, payments, welcome };
  },
  "init writes a club's settings": (site) => init(site, "club", "--name Rovers --feeds none"),
  "init writes an operator's settings": (site) =>
    init(site, "shop", "--kind operator --currency JPY --bankroll 5000000 --backup none --domain none"),
};

// What a cluster has beside it: MariaDB, an ACME authority, and a source of matches.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { installSqlServer } from "../../../packages/auth-server/test/integration/sql-server.ts";
import { eventually } from "../deployments/checks.ts";
import { HUB } from "./network.ts";

/** The database and its user are those of the manual. */
export async function startDatabase(): Promise<Database> {
  const mariadb = await installSqlServer();
  await mariadb.start("--skip-name-resolve", "--bind-address=0.0.0.0");
  const url = await mariadb.newDatabase();
  const root = await mariadb.connect(url);
  await root.query("create database quorumbook");
  await root.query("create user quorumbook@'10.0.0.%' identified by 'PASSWORD'");
  const rights = "select, insert, update, delete, create, alter, index, references";
  await root.query(`grant ${rights} on quorumbook.* to quorumbook@'10.0.0.%'`);
  return { address: `${HUB}:${new URL(url).port}`, run: (statement) => root.query(statement) };
}

export interface Database {
  readonly address: string;
  /** Runs a statement as root. */
  readonly run: (statement: string) => Promise<unknown>;
}

export const ACME_URL = `https://${HUB}:9443/acme/local/directory`;

export function rootFileIn(folder: string): string {
  return join(folder, "acme/caddy/pki/authorities/local/root.crt");
}

/** Caddy is the authority too. Returns its root certificate. */
export async function startAuthority(folder: string): Promise<string> {
  const home = join(folder, "acme");
  mkdirSync(home);
  const options = "admin off\nskip_install_trust\nauto_https disable_redirects";
  writeFileSync(
    join(home, "Caddyfile"),
    `{\n${options}\n}\nhttps://${HUB}:9443 {\ntls internal\nacme_server\n}\n`,
  );
  const log = openSync(join(home, "log"), "a");
  spawn("caddy", ["run"], {
    cwd: home,
    env: { PATH: process.env["PATH"], HOME: home, XDG_DATA_HOME: home, XDG_CONFIG_HOME: home },
    stdio: ["ignore", log, log],
  });
  return await eventually("the authority's root", async () => readFileSync(rootFileIn(folder), "utf8"));
}

export interface Source {
  readonly url: string;
  /** The machine that has asked last. */
  readonly lastAsker: string | undefined;
  /** Adds a match to the season, and returns its home team. */
  addMatch(): string;
}

/** Answers as openfootball does. */
export async function startSource(): Promise<Source> {
  const matches: object[] = [];
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  const towns = ["Aldwick", "Brantford", "Corwen", "Dunmore", "Elsdon", "Farnley", "Glenholm", "Hexworth"];
  const source = {
    url: `http://${HUB}:9080`,
    lastAsker: undefined as string | undefined,
    addMatch() {
      const [team1 = "", team2] = towns.splice(0, 2);
      matches.push({ round: "Matchday 1", date, time: "15:00", team1, team2 });
      return team1;
    },
  };
  const server = createServer(({ socket }, response) => {
    source.lastAsker = socket.remoteAddress;
    response.end(JSON.stringify({ name: "A League", matches }));
  });
  await once(server.listen(9080, HUB), "listening");
  return source;
}

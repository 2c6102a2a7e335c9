// @module-tag feature
// Help and manual are made from the declarations of the settings. These tests compare the declarations with the programs.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as auth from "@quorumbook/auth-server";
import * as entryPoint from "@quorumbook/entry-point";
import * as node from "@quorumbook/node-server";
import { type Environment, KNOWN_SETTINGS, type Variables } from "@quorumbook/server-kit";
import { projectRoot } from "@quorumbook/system/command";
import { describe, expect, it } from "vitest";
import { HOLDABLE, READERS } from "@quorumbook/system";
import { settingsPage } from "../manual/settings-page.ts";

/** A name in quotes is read or set. A name within a message is not. */
function quotedIn(folder: string): string[] {
  const texts = globSync(join(folder, "src/**/*.ts"), { cwd: projectRoot }).map((file) =>
    readFileSync(join(projectRoot, file), "utf8"),
  );
  const names = texts.flatMap(
    (text) => text.match(/(?<=")(?:(?:QUORUMBOOK|AWS)_\w+|DATABASE_URL|PORT)(?=")/g) ?? [],
  );
  return [...new Set(names)];
}

const PROGRAMS: Record<
  string,
  { variables: Variables; read: (env: Environment) => object; least: Environment }
> = {
  "node-server": {
    variables: node.VARIABLES,
    read(env) {
      const config = node.readConfig(env);
      const backup = { ...config.backup, placeAt: "a new function each time" };
      return { ...config, backup, receiptKey: "random without a secret" };
    },
    least: {
      QUORUMBOOK_NODE_ID: "a",
      QUORUMBOOK_HTTP_PORT: "1",
      QUORUMBOOK_PEERS: "a=127.0.0.1:2",
      QUORUMBOOK_NODE_DATA: "data",
      QUORUMBOOK_CLUSTER_ID: "c",
      QUORUMBOOK_AUTH_URLS: "http://127.0.0.1:3",
    },
  },
  "auth-server": {
    variables: auth.VARIABLES,
    read: auth.readConfig,
    least: { QUORUMBOOK_AUTH_PORT: "1", QUORUMBOOK_AUTH_DATA: "data" },
  },
  "entry-point": {
    variables: entryPoint.VARIABLES,
    read: entryPoint.readGatewaySettings,
    least: {
      QUORUMBOOK_GATEWAY_PORT: "1",
      QUORUMBOOK_GATEWAY_AUTH: "127.0.0.1:2",
      QUORUMBOOK_GATEWAY_NODES: "127.0.0.1:3",
    },
  },
};

describe.each(Object.entries(PROGRAMS))("%s", (name, { variables, read, least }) => {
  it("declares every variable that its source names", () => {
    const declared = new Set(variables.map(([variable]) => variable));
    // auth-server knows the key of the feeds by this name.
    const quoted = quotedIn(`packages/${name}`).filter((word) => word !== "QUORUMBOOK_FEEDS");
    expect(quoted.length).toBeGreaterThan(5);
    expect(quoted.filter((variable) => !declared.has(variable))).toEqual([]);
  });

  it("restarts for each of its variables that a cluster can hold", () => {
    const readers =
      name === "node-server" ? READERS.node : name === "auth-server" ? READERS.auth : READERS.gateway;
    const held = variables.map(([variable]) => variable).filter((variable) => HOLDABLE.includes(variable));
    expect(held.length).toBeGreaterThan(2);
    expect(readers).toEqual(expect.arrayContaining(held));
  });

  it("runs with the declared defaults where nothing is set", () => {
    const defaults = Object.fromEntries(variables.map(([variable, fallback]) => [variable, fallback]));
    expect(read(least)).toEqual(read({ ...defaults, ...least }));
  });

  it("refuses to run without a variable that it declares as required", () => {
    const needed = variables.filter(([, fallback]) => fallback === undefined);
    expect(needed.length).toBeGreaterThan(1);
    for (const [variable] of needed)
      expect(() => read({ ...least, [variable]: undefined })).toThrow(`${variable}: is required`);
  });
});

describe("the manual", () => {
  /** Only the launcher sets these, for its own processes and for nginx. */
  const INTERNAL = ["AUTH_SERVER", "GATEWAY_DATA", "LISTEN", "NODE_SERVERS", "RUNNING_FILE"].map(
    (name) => `QUORUMBOOK_${name}`,
  );
  const names = (): Set<string> =>
    new Set([
      ...(settingsPage().match(/(?<=`)(?:(?:QUORUMBOOK|AWS)_\w+|DATABASE_URL|PORT)(?=`)/g) ?? []),
      ...INTERNAL,
    ]);

  it("has every variable that the command line names", () => {
    const described = names();
    expect(quotedIn("packages/system").filter((name) => !described.has(name))).toEqual([]);
  });

  it("has exactly the variables that get no warning of a misspelt name", () => {
    const ours = [...names()].filter((name) => !name.startsWith("AWS_"));
    expect(ours.toSorted()).toEqual(KNOWN_SETTINGS.toSorted());
  });
});

// @module-tag compatibility
// Programs that compile with the previous release still compile. The compiler reads all three libraries, which takes seconds.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { libraryShapes } from "../../scripts/api-docs/library-shapes.ts";
import { breaksBetween } from "../released/breaks.ts";
import { mismatchesWithList } from "../released/check-breaks.ts";
import { breaksOfRelease, typesSilentlyOpen } from "../released/releases.ts";
import type { Interface } from "../released/shape.ts";

let present: Interface;

beforeAll(() => {
  present = libraryShapes(fileURLToPath(new URL("../../", import.meta.url)));
});

test("no released name is gone, and no released type has narrowed or widened, unless that is declared", () => {
  expect(mismatchesWithList("types", breaksOfRelease("libraries", present))).toEqual([]);
});

test("the comparison covers every import that the package publishes", () => {
  const manifest = readFileSync(new URL("../../package.json", import.meta.url), "utf8");
  const covered = Object.keys(present.names).map((name) => `./${name.split(" ")[0]}`);
  expect(new Set(covered)).toEqual(new Set(Object.keys(JSON.parse(manifest).exports)));
});

test("each type that is an open list says so in its comment", () => {
  expect(typesSilentlyOpen(present)).toEqual([]);
});

/** The interface of a checkout whose client has this text. */
function interfaceOf(text: string): Interface {
  const root = mkdtempSync(join(tmpdir(), "quorumbook-types-"));
  try {
    const compilerOptions = { strict: true, exactOptionalPropertyTypes: true, lib: ["es2015"] };
    writeFileSync(join(root, "tsconfig.base.json"), JSON.stringify({ compilerOptions }));
    for (const name of ["betting-core", "client", "raft-store"]) {
      mkdirSync(join(root, "packages", name, "src"), { recursive: true });
      writeFileSync(join(root, "packages", name, "src/index.ts"), name === "client" ? text : "export {};");
    }
    return libraryShapes(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

const RELEASED = `
  export const NEWEST = 3;
  export type Role = "bettor" | "admin";
  export type Method = "POST" | "PUT";
  export interface Order { stake: number; note?: string }
  export interface Bet { id: number; parent?: Bet; legs: number[] }
  export declare function place(order: Order, policy: "exact"): Promise<{ type: "accepted"; bet: Bet } | { type: "refused" }>;
  export declare function follow(onBet: (bet: Bet) => void): void;
  export declare function version(): 1 | 2;
  export declare class Client { private secret: string; close(): void }`;

test("the comparison allows additions that break no program", () => {
  const longer = RELEASED.replace("= 3", "= 4")
    .replace('"admin"', '"admin" | "trader"')
    .replace("note?: string", "note?: string; keyId?: number")
    .replace("id: number", "id: number; odds: number")
    .replace('"exact")', '"exact" | "any", signal?: object)')
    .replace("private secret: string", "open(): void")
    .concat("\nexport type Team = string;");
  expect(breaksBetween(interfaceOf(RELEASED), interfaceOf(longer))).toEqual([]);
});

test("the comparison names each change that breaks a program", () => {
  const broken = RELEASED.replace("NEWEST", "LATEST")
    .replace('"bettor" | "admin"', '"bettor"')
    .replace('"PUT"', '"PUT" | "PATCH"')
    .replace("note?: string", "note: string")
    .replace("id: number", "id?: number")
    .replace("number[]", "readonly number[]")
    .replace('{ type: "refused" }', '{ type: "refused" } | { type: "waiting" }')
    .replace("1 | 2", "1 | 2 | 3")
    .replace("close()", "close(why: string)");
  expect(breaksBetween(interfaceOf(RELEASED), interfaceOf(broken))).toMatchInlineSnapshot(`
    [
      "client Bet.id has become optional",
      "client Client (value)().close(argument 1) has become required",
      "client Method has gained "PATCH"",
      "client NEWEST (value) is gone",
      "client Role has lost "admin"",
      "client place (value)()[0] has gained waiting",
      "client place (value)()[0]<accepted>.bet.legs has become readonly",
      "client place (value)(argument 1).note has become required",
      "client version (value)() has gained 3",
    ]
  `);
});

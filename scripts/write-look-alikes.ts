// `node scripts/write-look-alikes.ts confusables.txt`: writes where that table of Unicode differs from unhomoglyph's.
// The hashes of names rest on the result. Once it is released, a later table must stand beside it in look-of.ts.
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";

const target = new URL("../packages/auth-server/src/names/look-alikes.ts", import.meta.url);
const older = createRequire(target)("unhomoglyph/data.json") as Record<string, string>;

const text = process.argv[2] === undefined ? "" : readFileSync(process.argv[2], "utf8");
const version = /^# Version: (\S+)/m.exec(text)?.[1];
if (version === undefined) throw new Error("name the file confusables.txt of Unicode's TS 39");

const newer = new Map(
  [...text.matchAll(/^(\w+) ;([^;]+);/gm)].map(([, from, to]) => [textOf(from!), textOf(to!)]),
);
const changes = [...new Set([...newer.keys(), ...Object.keys(older)])]
  // A name is decomposed first, so it has no other letters.
  .filter((letter) => letter.normalize("NFKD") === letter)
  .map((letter) => [letter, (newer.get(letter) ?? letter).normalize("NFKD")] as const)
  .filter(([letter, look]) => look !== (older[letter] ?? letter).normalize("NFKD"));

writeFileSync(
  target,
  `// Written by scripts/write-look-alikes.ts. The data are © Unicode, Inc., under the Unicode License v3.

/** The letters that have another look in Unicode ${version} than in Unicode 13. */
export const CHANGED_LOOKS: ReadonlyMap<string, string> = new Map([
${changes.map((pair) => `  [${pair.map(escaped).join(", ")}],`).join("\n")}
]);
`,
);

function textOf(codes: string): string {
  return String.fromCodePoint(
    ...codes
      .trim()
      .split(" ")
      .map((code) => Number.parseInt(code, 16)),
  );
}

function escaped(letters: string): string {
  return `"${letters.replaceAll(/\W/gu, (letter) => `\\u{${letter.codePointAt(0)!.toString(16)}}`)}"`;
}

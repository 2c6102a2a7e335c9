// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { instrument } from "../mutants/instrument.ts";
import { mutantsCommand } from "../mutants/mutants-command.ts";
import { readReasons, REASONS_FILE } from "../mutants/reasons.ts";

const SOURCE = "packages/shop/src/pay.ts";
const PAY = `export function pay(balance: number, price: number, isOpen: boolean) {
  if (!isOpen) return "closed";
  if (balance < price) return "poor";
  return balance - price;
}
`;
const TESTS = `import { expect, test } from "vitest";
import { pay } from "../src/pay.ts";
let earlier = 0;
test("a payment leaves the rest", () => expect((earlier = pay(5, 3, true))).toBe(2));
test("this one needs the first", () => expect([earlier, typeof pay(3, 3, true) !== "object"]).toEqual([2, true]));
test.each([[1], [2]])("%i is too little", (balance) => expect(pay(balance, 3, true)).toBe("poor"));
`;

function project(files: Record<string, string> = {}) {
  const root = mkdtempSync(join(tmpdir(), "mutants-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const all = { [SOURCE]: PAY, "packages/shop/test/pay.test.ts": TESTS, [REASONS_FILE]: "", ...files };
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const run = async (...argv: string[]) => {
    const lines: string[] = [];
    const code = await mutantsCommand(argv, { root, out: (line) => lines.push(line) });
    return { code, lines };
  };
  return { root, run };
}

test("each condition is turned both ways, each boundary is moved, and an invariant is left alone", () => {
  const text = `const LOW = 1 < 2;
    function f(a, b) { invariant(a > 0); if (a.isOpen && !(b >= 2)) return g(a) ?? Math.min(a + 1, mulDiv(a, b, 3)); }`;
  const names = (kind: string) =>
    instrument("f.ts", text, 0).mutants.flatMap((each) => (each.kind === kind ? [each.name] : []));
  expect(names("condition")).toEqual([
    "f: a.isOpen → false",
    "f: a.isOpen → true",
    "f: b >= 2 → >",
    "f: b >= 2 → false",
    "f: b >= 2 → true",
    "f: g(a) → undefined",
    "f: Math.min(a + 1, mulDiv(a, b, 3)) → undefined",
  ]);
  expect(names("amount")).toEqual([
    "f: a → 0",
    "f: 1 → 0",
    "f: a + 1 → Infinity",
    "f: mulDiv(a, b, 3) → mulDivCeil",
    "f: mulDiv(a, b, 3) → Infinity",
  ]);
});

test("a call that stands alone is dropped, and a value is swapped for a similar one that is at hand", () => {
  const text = `async function f(bet, { before }) {
    note(before); const after = bet?.stake; await save(after, { isSold: true }); bet.from = bet.legs.some(g); return bet.cost; }`;
  const { mutants, source } = instrument("f.ts", text, 0);
  expect(mutants.filter(({ kind }) => kind === "call" || kind === "swap").map(({ name }) => name)).toEqual([
    "f: note(before) → left out",
    "f: bet?.stake → .cost",
    "f: save(after, { isSold: true }) → before for after",
    "f: isSold: true → false for true",
    "f: await save(after, { isSold: true }) → left out",
    "f: bet.legs.some → .every",
    "f: bet.cost → .stake",
  ]);
  expect(source).toContain('bet?.[$switches.runs(1) ? "stake" : "cost"]');
});

test("survivors and stale reasons are named, and a test that cannot run alone kills nothing by that", async () => {
  const { root, run } = project({
    [REASONS_FILE]: `${SOURCE}\n  pay: price === 0 → true\n    It is gone.\n`,
  });
  const { code, lines } = await run("packages/shop/src");
  expect(lines.filter((line) => line.startsWith("  "))).toEqual([
    "  pay: isOpen → true    # line 2, no test meets the case",
    "  pay: balance < price → <=    # line 3, the tests pass",
    `  ${SOURCE} pay: price === 0 → true`,
  ]);
  expect(lines.at(-1)).toContain("3 killed, 0 with a reason, 2 survived");
  expect(code).toBe(1);
  expect(readFileSync(join(root, SOURCE), "utf8")).toBe(PAY);
});

test("a survivor with a reason passes, and a mutant that ends the process is killed", async () => {
  const { run } = project({
    [SOURCE]: PAY.replace(
      "return balance - price;",
      "if (price === 0) process.exit();\n  return balance - price;",
    ),
    [REASONS_FILE]: `${SOURCE}
  pay: isOpen → true    # line 2
  pay: balance < price → <=
  pay: price === 0 → false
  pay: process.exit() → left out
    The shop has its reasons.`,
  });
  const { code, lines } = await run(SOURCE);
  expect(lines.at(-1)).toContain("4 killed, 4 with a reason, 0 survived");
  expect(code).toBe(0);
});

test("a range chooses the changed lines, and the slices share all mutants between them", async () => {
  const { root, run } = project();
  const git = (...words: string[]) =>
    execFileSync("git", ["-c", "user.name=test", "-c", "user.email=test@example.org", ...words], {
      cwd: root,
    });
  for (const words of [
    ["init", "-q"],
    ["add", "."],
    ["commit", "-qm", "first"],
  ])
    git(...words);
  writeFileSync(join(root, SOURCE), `// It pays.\n${PAY.replace("!isOpen", "!isOpen || isLate")}`);
  const listed = async (...argv: string[]) => (await run(SOURCE, "--list", ...argv)).lines;
  expect(await listed("HEAD..")).toEqual(
    ["isOpen → false", "isOpen → true", "isLate → false", "isLate → true"].map(
      (name) => `${SOURCE}:3 pay: ${name}`,
    ),
  );
  const slices = await Promise.all(["7", "8", "9"].map((seed) => listed("--slices", "3", "--seed", seed)));
  expect(slices.flat().toSorted()).toEqual((await listed()).toSorted());
  await expect(listed("nowhere..")).rejects.toThrow('git does not know the range "nowhere.."');
  await expect(run("pay")).rejects.toThrow('"pay" is no feature of the book');
});

test("a mutant in the list needs a reason below it", () => {
  expect(() => readReasons("a.ts\n  f: a → true\nb.ts\n")).toThrow(
    'gives no reason for "f: a → true" in a.ts',
  );
});

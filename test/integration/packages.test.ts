// @module-tag slow
// The package of each library: its shape, and that it works in an empty folder, away from this repository.
import { execFile } from "node:child_process";
import { globSync, readFileSync, statSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, parse } from "node:path";
import { promisify } from "node:util";
import type * as TypeChecks from "@arethetypeswrong/core";
import { QuorumbookClient } from "@quorumbook/client";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, freePorts } from "@quorumbook/test-support";
import { publint } from "publint";
import { formatMessage } from "publint/utils";
import { startSystem } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { deadLinksIn } from "../../scripts/manual/dead-links.ts";
import { ADMIN, WITH_ADMIN } from "./acceptance/support/system.ts";
import { hasPostgres, newDatabase } from "./postgres/servers.ts";

const run = promisify(execFile);
// Under vitest's condition "development", the package's name leads to TypeScript, which Node does not load from there.
const { checkPackage, createPackageFromTarballData } = (await import(
  new URL("../dist/index.js", import.meta.resolve("@arethetypeswrong/core")).href
)) as typeof TypeChecks;

const NAMES = ["raft-store", "betting-core", "client"] as const;
type Name = (typeof NAMES)[number];

let folder: string;
const tarballOf = (name: Name) => join(folder, `quorumbook-${name}-2.1.0.tgz`);
const homeOf = (name: Name) => join(folder, name);
const installed = (name: Name, path = "") => join(homeOf(name), "node_modules/@quorumbook", name, path);

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorumbook-packages-"));
  await run(process.execPath, ["--conditions=@quorumbook/source", "scripts/pack-libraries.mjs", folder], {
    cwd: projectRoot,
  });
  for (const name of NAMES) {
    await mkdir(homeOf(name));
    await writeFile(join(homeOf(name), "package.json"), '{ "private": true, "type": "module" }\n');
    const flags = ["--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts", "--omit=optional"];
    await run("npm", ["install", tarballOf(name), ...flags], { cwd: homeOf(name) });
  }
}, 900_000);
afterAll(() => rm(folder, { recursive: true, force: true }));

describe.each(NAMES)("the package %s", (name) => {
  test("brings no other package that it does not need", async () => {
    const modules = join(homeOf(name), "node_modules");
    const packages = globSync(["[a-z]*", "@*/*"], { cwd: modules }).toSorted();
    expect(packages).toEqual([`@quorumbook/${name}`, ...(name === "raft-store" ? ["msgpackr"] : [])]);
    expect(await readdir(installed(name))).toEqual(
      expect.arrayContaining(["LICENSE", "README.md", "REFERENCE.md"]),
    );
  });

  test("has every value that it exports in its reference", async () => {
    const reference = readFileSync(installed(name, "REFERENCE.md"), "utf8").replaceAll("\\", "");
    expect(/^## .*/m.exec(reference)?.[0]).toBe("## What most programs need");
    const headings = new Set(reference.match(/(?<=^### )\w+/gm));
    expect((await exportsOf(name)).filter((value) => !headings.has(value))).toEqual([]);
  });

  test("has no link to a file or a heading that it lacks", () => {
    expect(readFileSync(installed(name, "README.md"), "utf8")).toContain("](");
    expect(deadLinksIn(installed(name))).toEqual([]);
  });

  test("passes publint", async () => {
    const tarball = tarballOf(name);
    const bytes = readFileSync(tarball);
    const tarballBytes = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
    const { messages, pkg } = await publint({ pack: { tarball: tarballBytes }, strict: true });
    expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
  });

  test("has correct types for every ES module resolution", async () => {
    const tarball = tarballOf(name);
    const result = await checkPackage(createPackageFromTarballData(new Uint8Array(readFileSync(tarball))));
    if (result.types === false) throw new Error("no types");
    // CommonJS is not served, and "node10" is the resolution of a Node.js that cannot run this.
    const problems = result.problems.filter((problem) => {
      if (problem.kind === "CJSResolvesToESM") return false;
      return !("resolutionKind" in problem && problem.resolutionKind === "node10");
    });
    expect(problems).toEqual([]);
  });
});

test("raft-store is under a megabyte, also unpacked, and level is an optional peer", () => {
  const files = globSync("**/*.*", { cwd: installed("raft-store") });
  const bytes = files.reduce((sum, file) => sum + statSync(installed("raft-store", file)).size, 0);
  expect(bytes).toBeLessThan(1_000_000);
  expect(JSON.parse(readFileSync(installed("raft-store", "package.json"), "utf8"))).toMatchObject({
    peerDependenciesMeta: { level: { optional: true } },
  });
});

test("raft-store runs its README, and again from its own disk", async () => {
  const program = blocksOf("raft-store").join("");
  expect([await output("raft-store", program), await output("raft-store", program)]).toEqual(["1\n", "2\n"]);
  await runExamples("raft-store", ["raft-store.d.ts"]);
});

test("raft-store's main entry loads nothing of the simulator", () => {
  const naming = (word: string) =>
    globSync("*.js", { cwd: installed("raft-store", "dist") }).filter((file) =>
      readFileSync(installed("raft-store", `dist/${file}`), "utf8").includes(word),
    );
  expect(naming("VirtualTime")).toEqual(["raft-store-simulator.js"]);
  expect(naming("raft-store-simulator")).toEqual([]);
});

test("betting-core runs its README, whose first program has one import and at most 12 lines", async () => {
  const blocks = blocksOf("betting-core");
  expect(blocks[0]!.split("\n").length).toBeLessThanOrEqual(12);
  expect(blocks[0]!.match(/^import /gm)).toHaveLength(1);
  expect(await output("betting-core", blocks.join(""))).toBe(
    "6100\n1900\ncashedOut\nodds_changed\n2\n0.6175\n15000\n",
  );
  await runExamples("betting-core", ["bookmaker/*.d.ts", "create-book.d.ts"]);
});

test.skipIf(!hasPostgres)(
  "betting-core's program for PostgreSQL has at most ten lines, and runs twice",
  async () => {
    const readme = readFileSync(installed("betting-core", "README.md"), "utf8");
    const [, program = ""] = /```js not-run="needs PostgreSQL"\n(.*?)\n```/s.exec(readme) ?? [];
    expect(program.split("\n").length).toBeLessThanOrEqual(10);
    const cwd = join(homeOf("betting-core"), "with-pg");
    await mkdir(join(cwd, "node_modules"), { recursive: true });
    await symlink(join(projectRoot, "node_modules/pg"), join(cwd, "node_modules/pg"));
    await writeFile(join(cwd, "bets.mjs"), program);
    const env = { DATABASE_URL: (await newDatabase()).url };
    for (let runs = 0; runs < 2; runs++)
      expect(await run(process.execPath, ["bets.mjs"], { cwd, env })).toEqual({
        stdout: "5000\n",
        stderr: "",
      });
  },
);

test("Node loads the whole book from two files", async () => {
  const counting = `import { registerHooks } from "node:module";
    let files = 0;
    registerHooks({ load: (url, context, next) => (files++, next(url, context)) });
    await import("@quorumbook/betting-core");
    console.log(files);`;
  expect(await output("betting-core", counting)).toBe("2\n");
});

test("esbuild and webpack take only what a page imports from the book", async () => {
  const cwd = await bundlersHome();
  await writeFile(
    join(cwd, "page.js"),
    'import { payoutOf } from "@quorumbook/betting-core";\nconsole.log(payoutOf(1000, 25000));\n',
  );
  const bundling = `await (await import("esbuild")).build({ entryPoints: ["page.js"], bundle: true, minify: true, outfile: "dist/esbuild.js" });
    (await import("webpack")).default({ mode: "production", entry: "./page.js", output: { filename: "webpack.js" } }, () => undefined);`;
  await run(process.execPath, ["--input-type=module", "-e", bundling], { cwd });
  for (const file of ["dist/esbuild.js", "dist/webpack.js"]) {
    expect(statSync(join(cwd, file)).size, file).toBeLessThan(1_000);
    expect((await run(process.execPath, [file], { cwd })).stdout).toBe("2500\n");
  }
});

test("betting-core's README prints the same after each minifier", async () => {
  const program = blocksOf("betting-core").join("");
  const { plain, ...minified } = await outputsMinified(program);
  expect(plain).toMatch(/^6100\n/);
  expect(minified).toEqual({ esbuild: plain, vite7: plain, vite: plain });
});

test("every export of betting-core and the client survives each minifier", async () => {
  const entries = ["betting-core", "betting-core/file", "betting-core/postgres", "client"];
  const program = entries.map(
    (entry, at) =>
      `import * as all${at} from "@quorumbook/${entry}";\nconsole.log(Object.keys(all${at}).sort().join());\n`,
  );
  const { plain, ...minified } = await outputsMinified(program.join(""));
  expect(plain).toContain("openBookmaker");
  expect(minified).toEqual({ esbuild: plain, vite7: plain, vite: plain });
});

test.each([
  [
    "client",
    'import { QuorumbookClient } from "@quorumbook/client";\nnew QuorumbookClient({ url: "https://bets.example" });',
  ],
  [
    "betting-core",
    'import { encodeCommand, openBookmaker, SYSTEM } from "@quorumbook/betting-core";\nnew Blob([await openBookmaker().save(), encodeCommand({ type: "expire", actor: SYSTEM })]);',
  ],
] as const)("%s compiles in a strict project for the browser, without Node's types", async (name, page) => {
  await writeFile(join(homeOf(name), "page.ts"), page);
  const options =
    "--noEmit --strict --module esnext --moduleResolution bundler --target es2022 --lib es2022,dom";
  const compiled = run(join(projectRoot, "node_modules/.bin/tsc"), [...options.split(" "), "page.ts"], {
    cwd: homeOf(name),
  });
  expect((await compiled.catch((error: { stdout: string }) => error)).stdout).toBe("");
});

test("the client runs its README against a book", async () => {
  const system = await startSystem({
    ...WITH_ADMIN,
    QUORUMBOOK_NODES: "1",
  });
  const admin = new QuorumbookClient({ url: system.origin });
  await admin.login(ADMIN.username, ADMIN.password);
  const game = { question: "Who wins?", outcomes: ["Home", "Away"], odds: "moving", depth: "crowd" } as const;
  expect(await admin.commands.call("POST /api/games", { body: game }, "first-game")).toMatchObject({
    ok: true,
  });
  expect(await new QuorumbookClient({ url: system.origin }).register("ann", "a-long-password")).toBeNull();
  expect(await output("client", blocksOf("client").join(""), system.origin)).toContain("potentialPayout");
  const printed = await runExamples("client", ["quorumbook-client.d.ts", "address-of.d.ts"], system.origin);
  expect(printed).toContain("potentialPayout");
  expect(printed).not.toContain("did not answer");
  const minified = await outputsMinified(blocksOf("client").join(""), system.origin);
  for (const [bundler, text] of Object.entries(minified)) expect(text, bundler).toContain("potentialPayout");
});

let bundlers: Promise<string> | undefined;

/** A project with the libraries for browsers, and the bundlers that their users have. Vite 7 minifies with esbuild. */
function bundlersHome(): Promise<string> {
  const tools = ["esbuild@0.28.2", "webpack@5.114.5", "vite7@npm:vite@7.3.1", "vite@8.4.6"];
  const flags = ["--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts"];
  return (bundlers ??= mkdtemp(join(folder, "bundlers-")).then(async (cwd) => {
    await writeFile(join(cwd, "package.json"), '{ "private": true, "type": "module" }\n');
    await run("npm", ["install", tarballOf("betting-core"), tarballOf("client"), ...tools, ...flags], {
      cwd,
    });
    return cwd;
  }));
}

/** What a program prints by itself, and after each bundler has minified it with the modules that a page gets. */
async function outputsMinified(program: string, origin = ""): Promise<Record<string, string>> {
  const cwd = await mkdtemp(join(await bundlersHome(), "app-"));
  await writeFile(join(cwd, "plain.ts"), localised(program, origin));
  const bundling = `const external = [/^node:/];
    await (await import("esbuild")).build({ entryPoints: ["plain.ts"], bundle: true, minify: true, format: "esm", external: ["node:*"], outfile: "esbuild.js" });
    for (const name of ["vite7", "vite"]) {
      const rollupOptions = { input: "plain.ts", external, output: { entryFileNames: name + ".js" } };
      const build = { outDir: "out", emptyOutDir: false, target: "esnext", modulePreload: false, rollupOptions };
      await (await import(name)).build({ configFile: false, logLevel: "error", build });
    }`;
  await run(process.execPath, ["--input-type=module", "-e", bundling], { cwd });
  const printed: Record<string, string> = {};
  for (const file of ["plain.ts", "esbuild.js", "out/vite7.js", "out/vite.js"]) {
    const options = { cwd: await mkdtemp(join(cwd, "run-")), timeout: 60_000 };
    printed[parse(file).name] = (await run(process.execPath, [join(cwd, file)], options)).stdout;
  }
  return printed;
}

function localised(program: string, origin: string): string {
  const year = String(new Date().getFullYear() + 1);
  const local = program.replaceAll("http://127.0.0.1:8080", origin).replaceAll(":7000", ":0");
  return local.replaceAll(/\b20\d\d(?=-\d\d-\d\d)/g, year);
}

function blocksOf(name: Name): string[] {
  return readFileSync(installed(name, "README.md"), "utf8").match(/(?<=^```[jt]s run\n).*?(?=^```)/gms) ?? [];
}

async function output(name: Name, program: string, origin = ""): Promise<string> {
  await writeFile(join(homeOf(name), "main.ts"), localised(program, origin));
  return (await run(process.execPath, ["main.ts"], { cwd: homeOf(name), timeout: 60_000 })).stdout;
}

async function exportsOf(name: Name): Promise<string[]> {
  return JSON.parse(
    await output(name, `console.log(JSON.stringify(Object.keys(await import("@quorumbook/${name}"))));`),
  );
}

/** Runs each `@example` of these declarations. What a comment after `console.log` promises must be printed, in order. */
async function runExamples(name: Name, declarations: string[], origin?: string): Promise<string> {
  const types = installed(name, `dist/types/${name}`);
  const examples = globSync(declarations, { cwd: types })
    .flatMap((file) => readFileSync(join(types, file), "utf8").match(/(?<=@example\n).*?(?=\*\/)/gs) ?? [])
    .map((example) => `{\n${example.replaceAll(/^ *\*/gm, "")}}\n`);
  expect(examples.length).toBeGreaterThanOrEqual(declarations.length);
  const imports = `import { ${(await exportsOf(name)).join(", ")} } from "@quorumbook/${name}";\n`;
  // A subscriber is called after the call has returned, so each example gets a turn of its own.
  const program = imports + examples.join("await new Promise(setImmediate);\n");
  const printed = await output(name, program, origin);
  const promised = [...examples.join("").matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, line]) => line);
  expect(printed.split("\n").filter((line) => promised.includes(line))).toEqual(promised);
  return printed;
}

test.each([["files"], ["level", "--level"]])(
  "the example replicated-book keeps its bets in %s through a kill and a second run, and every node broadcasts them",
  async (name, ...flags) => {
    const [port] = await freePorts(6);
    const program = [
      "--conditions=@quorumbook/source",
      "examples/replicated-book/main.ts",
      join(folder, `book-${name}`),
    ];
    const play = (kills: number) =>
      run(process.execPath, [...program, `--port=${port}`, `--kills=${kills}`, ...flags], {
        cwd: projectRoot,
      }).catch((failure: { stdout: string; stderr: string }) => failure);
    const [first, second] = [await play(1), await play(0)];
    for (const { stdout, stderr } of [first, second]) expect(stdout + stderr).toMatch(/Node c has [1-9]/);
    expect(first.stdout.match(/(?<=Node )\w(?= has sent the last bet)/g)).toEqual(["a", "b", "c"]);
    assertNo("lost or doubled write", () => {
      expect((first.stdout + second.stdout).match(/: 0 lost, 0 doubled/g)).toHaveLength(6);
      expect(second.stdout).toContain(`with ${/Node c has (\d+)/.exec(first.stdout)![1]} earlier bets`);
    });
  },
  180_000,
);

test.each([
  ["replicated-counter", "made the counter 155"],
  ["replicated-kv", "members now: b c d; d knows 8"],
])("the example %s prints the expected output", async (name, last) => {
  const program = join(projectRoot, "examples", name, "main.ts");
  const { stdout } = await run(process.execPath, ["--conditions=@quorumbook/source", program], {
    timeout: 60_000,
  });
  expect(stdout).toContain(last);
});

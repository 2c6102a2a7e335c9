import { type Fault, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const PRODUCT = /^packages\/(?!test-support\/|raft-store\/src\/platform\/)[^/]+\/src\/.*\.tsx?$/;

/** These cannot use the routines, each for its reason. */
const OWN_WAYS: readonly RegExp[] = [
  // The log writes in place, through a port that its simulator replaces and cuts the power of.
  /^packages\/raft-store\/src\/(?:storage|simulator)\//,
  // The book imports nothing, and leaves its file to SQLite.
  /^packages\/betting-core\/src\/file\//,
  // It takes the steps of a durable write, but each in its turn, because the folder may hang.
  /^packages\/node-server\/src\/backup\/places\/folder-place\.ts$/,
  // Other programs append to these disposable files, and only people read them.
  /^packages\/system\/src\/processes\/log-file\.ts$/,
  // These only read files of the installed package.
  /^packages\/auth-server\/src\/site\/(?:branded-files|manual\/serve-manual)\.ts$/,
];

const WRITE =
  /(?<![\w.#])(?:(?:fs|promises)\.)?(?:(?:writeFile|appendFile|copyFile|cp)(?:Sync)?|createWriteStream)\s*\(/g;
/** The flags are a string, so this is looked for in the text. */
const OPEN_TO_WRITE = /(?<![\w#])open(?:Sync)?\([^;\n]*, "(?:[wa]x?\+?|r\+)"/g;
const BARE_READ = /\bJSON\s*\.\s*parse\s*\(\s*(?:await\s+)?readFile(?:Sync)?\s*\(/g;

export const twoKindsOfFile: Rule = {
  name: "each file is durable or disposable",
  check: (files) =>
    files
      .filter(({ path }) => PRODUCT.test(path) && !OWN_WAYS.some((own) => own.test(path)))
      .flatMap(faultsOf),
  canaries: [
    file('writeFileSync(path, "text");'),
    file("await writeFile(path, text, { flush: true });"),
    file("await fs.appendFile(path, line);"),
    file("await pipeline(data, createWriteStream(path));"),
    file('const file = await open(path, "wx", 0o600);'),
    file('const descriptor = openSync(join(folder, name), "a");'),
    file('const system = JSON.parse(readFileSync(path, "utf8"));'),
  ],
  allowed: [
    file("await writeDurably(path, (file) => file.appendFile(bytes));"),
    file('const descriptor = openSync(path, "r");'),
    [projectFile("packages/system/test/a.test.ts", 'writeFileSync(path, "text");\n')],
  ],
};

function faultsOf({ path, text, code }: ProjectFile): Fault[] {
  const found = (source: string, pattern: RegExp, message: string): Fault[] =>
    [...source.matchAll(pattern)].map(({ index }) => ({ path, line: lineAt(text, index), message }));
  const write =
    "say what the file is: use writeDurably or writeDisposable of @quorumbook/raft-store/platform";
  return [
    ...found(code, WRITE, write),
    ...found(text, OPEN_TO_WRITE, write),
    ...found(code, BARE_READ, "a power cut can leave anything in a file: use readDurable or readDisposable"),
  ];
}

function file(text: string): readonly ProjectFile[] {
  return [projectFile("packages/system/src/a.ts", `${text}\n`)];
}

import { type Fault, isSource, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

/** The web app runs only in browsers, and the tests' kit chooses its own connections. */
const EXEMPT = /^packages\/(?:web\/|test-support\/|server-kit\/src\/http1\.ts$)/;
/** A call, but not the declaration of a method with that name. */
const CALL = /(?<![\w.#]|async )fetch\s*\((?!\w+: )|\bnew WebSocket\(/g;

export const oneWayToFetch: Rule = {
  name: "a retry after a time-out gets a new connection",
  check: (files) => files.filter(({ path }) => isSource(path) && isCovered(path)).flatMap(faultsOf),
  canaries: [file("await fetch(url, init);"), file("const socket = new WebSocket(url);")],
  allowed: [
    file("await fetchOverHttp1(url);\nawait api.fetch(path, init);"),
    file("interface Ports {\n  fetch(path: string): Promise<Response>;\n}"),
  ],
};

function isCovered(path: string): boolean {
  return /^packages\/[^/]+\/src\//.test(path) && !EXEMPT.test(path);
}

function faultsOf({ path, code, text }: ProjectFile): Fault[] {
  return [...code.matchAll(CALL)].map(({ index }) => ({
    path,
    line: lineAt(text, index),
    message: "use fetchOverHttp1 or socketOverHttp1, because Node's HTTP/2 would retry on a dead connection",
  }));
}

function file(text: string): ProjectFile[] {
  return [projectFile("packages/system/src/a.ts", `${text}\n`)];
}

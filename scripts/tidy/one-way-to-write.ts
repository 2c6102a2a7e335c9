import { type Fault, isSource, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const WEB = "packages/web/src/";
const INSTEAD = "call `commands` or `writes.send` of page/client.ts, which keep the key and tell the outcome";

/** Each way around `writes/writes.ts`, and the files that are a part of it or send no write of the book. */
const WAYS: readonly { readonly what: string; readonly pattern: RegExp; readonly except?: RegExp }[] = [
  {
    what: "fetch",
    pattern: /(?<![\w.]|async )fetch\s*\(|\b(?:window|globalThis|ports)\s*\.\s*fetch\b/g,
    // The session signs in and out, and the demonstration kills processes.
    except: /^(?:page\/client|embed\/connection|api\/(?:session|reload)|stores\/demo)\.ts$/,
  },
  {
    what: "a client of its own",
    pattern: /\b(?:new|extends)\s+(?:HttpClient|WritingClient|Writes|QuorumbookClient|XMLHttpRequest)\b/g,
    // The tag for other sites is a page of its own, with its own `Writes`.
    except: /^(?:page\/client|embed\/(?:connection|betting)|writes\/writing-client)\.ts$/,
  },
  { what: "a bare attempt", pattern: /\bhttp\s*\.\s*attempt\b/g, except: /^page\/client\.ts$/ },
  { what: "a retry loop of its own", pattern: /\buntilDecided\b/g },
  { what: "a beacon", pattern: /\bsendBeacon\b/g },
  { what: "a bet over the socket", pattern: /\bstream\s*\.\s*placeBet\b/g },
];

export const oneWayToWrite: Rule = {
  name: "the web app has one way to send a write",
  check: (files) => files.filter(({ path }) => path.startsWith(WEB) && isSource(path)).flatMap(faultsOf),
  canaries: [
    'void fetch("/api/deposits", { method: "POST" });',
    "void window.fetch(path, init);",
    "const own = new HttpClient(ports);",
    "void http.attempt(request);",
    "void untilDecided(send, ports);",
    "navigator.sendBeacon(path);",
    "void stream.placeBet(bet);",
  ].map((text) => [projectFile(`${WEB}parts/slip/a.ts`, `${text}\n`)]),
  allowed: [
    [projectFile(`${WEB}parts/slip/a.ts`, "void commands.call(route, request);\nvoid receipts.fetch(id);\n")],
    [projectFile(`${WEB}page/client.ts`, "void fetch(path, init);\n")],
  ],
};

function faultsOf({ path, code, text }: ProjectFile): Fault[] {
  return WAYS.filter(({ except }) => !except?.test(path.slice(WEB.length))).flatMap(({ what, pattern }) =>
    [...code.matchAll(pattern)].map(({ index }) => ({
      path,
      line: lineAt(text, index),
      message: `${what} is not allowed here: ${INSTEAD}`,
    })),
  );
}

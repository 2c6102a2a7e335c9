// The bundler rewrites new syntax for the oldest browsers, but not new functions. So the build looks for those, by MDN's
// compatibility data.
import { createRequire } from "node:module";
import type { CompatData, Identifier } from "@mdn/browser-compat-data/types";
import type { Plugin } from "vite";

const OLDEST = [
  ["safari", 15.4],
  ["firefox", 115],
] as const;

export const TARGETS = ["es2022", ...OLDEST.map(([browser, version]) => `${browser}${version}`)];

/** `src/page/old-browsers.ts` supplies these. */
const SUPPLIED = new Set([
  "Map.groupBy",
  "toWellFormed",
  "AbortSignal.timeout",
  "toSorted",
  "toReversed",
  "toSpliced",
  "with",
]);
/** The page offers notifications only where `canNotify` or `canPush` holds. */
const OPTIONAL = new Set(["getSubscription", "unsubscribe", "showNotification"]);
/** Arrays have methods of the same names, so only their owner shows that these are too new. */
const ITERATOR_HELPER =
  /\.(keys|values|entries)\(\)\.(map|filter|flatMap|find|some|every|reduce|forEach|take|drop)\(/g;
/** Safari has it since 16.4, which only the desk's readers of files may ask for. */
const LOOKBEHIND = /\(\?<[=!]/g;
const CALL = /(?<![\w$])(?:([\w$]*)(\.))?([\w$]+)\(|\.([\w$]+)\(/g;

const data = compatData();
const owners = Object.entries({ ...data?.api, ...data?.javascript["builtins"] }) as [string, Identifier][];
const members = owners.flatMap(([owner, all]) =>
  Object.entries(all).map(([name, member]) => ({
    owner,
    name: name.replace(/_static$/, ""),
    isOld: isOld(member as Identifier),
  })),
);
const oldNames = new Set(members.filter((member) => member.isOld).map(({ name }) => name));
const newMembers = members.filter((member) => !member.isOld);
/** A script does not say what has a method. So a bare name counts only if nothing in the oldest browsers has it. */
const TOO_NEW = new Set([
  ...newMembers.map(({ owner, name }) => `${owner}.${name}`),
  ...newMembers.map(({ name }) => name).filter((name) => !oldNames.has(name)),
]);

/** `npm start` does not install the data, and its build then checks no function. Tests and the package have them. */
function compatData(): CompatData | undefined {
  try {
    return createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "MODULE_NOT_FOUND") return undefined;
    throw error;
  }
}

function isOld({ __compat: facts }: Identifier): boolean {
  return OLDEST.every(([browser, oldest]) =>
    [facts?.support[browser] ?? []]
      .flat()
      .some(
        ({ version_added: added, flags, prefix, alternative_name: alias }) =>
          (flags ?? prefix ?? alias) === undefined && Number(String(added).replace("≤", "")) <= oldest,
      ),
  );
}

/**
 * The calls in a script that would fail in one of the oldest browsers. A call passes if the script also looks whether the
 * function is there, as with `?.`.
 *
 * @param program all scripts together. A name that they define is their own
 */
export function tooNewIn(code: string, program = code, readsFiles = false): string[] {
  const isOwn = (name: string): boolean =>
    new RegExp(String.raw`(?<![\w$.])${name}(?:[:=]|\([^()]*\) ?\{)|\.${name} ?=[^=]`).test(program);
  const isGuarded = (name: string): boolean => new RegExp(String.raw`\b${name} ?(?:\?|&&|[!=]=)`).test(code);
  const names = [...code.matchAll(CALL)].map(([, owner, , name, method]) =>
    TOO_NEW.has(`${owner}.${name}`) ? `${owner}.${name}` : (name ?? method!),
  );
  return [
    ...[...new Set(names)].filter(
      (name) =>
        TOO_NEW.has(name) && !SUPPLIED.has(name) && !OPTIONAL.has(name) && !isGuarded(name) && !isOwn(name),
    ),
    ...(code.match(ITERATOR_HELPER) ?? []),
    ...(readsFiles ? [] : (code.match(LOOKBEHIND) ?? [])),
  ];
}

/** It looks at all that is sent, so also at the other packages and the libraries. */
export function checkOldestBrowsers(): Plugin {
  return {
    name: "quorumbook:oldest-browsers",
    generateBundle(_options, bundle) {
      const scripts = Object.values(bundle).filter((file) => file.type === "chunk");
      const program = scripts.map(({ code }) => code).join("\n");
      const faults = scripts.flatMap(({ code, fileName, moduleIds }) => {
        const readsFiles = moduleIds.some((id) => /packages[\\/]sources[\\/]/.test(id));
        return tooNewIn(code, program, readsFiles).map((call) => `${fileName}: ${call}`);
      });
      if (faults.length > 0)
        this.error(
          `Safari 15.4 or Firefox 115 cannot run this. Avoid it, or supply it in old-browsers.ts:\n${faults.join("\n")}`,
        );
    },
  };
}

// The bundler rewrites new syntax for the oldest browsers, but not new functions. So the build looks for those.
import type { Plugin } from "vite";

/** What Safari 16 or Firefox 115 lacks, and `src/old-browsers.ts` does not supply. A call with `?.` passes. */
const TOO_NEW = [
  /\b(Object\.groupBy|Array\.fromAsync|Promise\.(withResolvers|try)|RegExp\.escape|Error\.isError|Iterator\.\w+)\(/,
  /\b(AbortSignal\.any|URL\.(canParse|parse)|Response\.json|Intl\.DurationFormat|requestIdleCallback)\(/,
  /\.(union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom)\(/,
  /\.(getSetCookie|isWellFormed|transferToFixedLength|checkVisibility|(show|hide|toggle)Popover|startViewTransition)\(/,
  /\.(keys|values|entries)\(\)\.(map|filter|flatMap|find|some|every|reduce|forEach|take|drop|toArray)\(/,
];
/** Safari has it since 16.4, which only the desk's readers of files may ask for. */
const LOOKBEHIND = /\(\?<[=!]/;

/** The places in a script that would fail in one of the oldest browsers. */
export function tooNewIn(code: string, readsFiles = false): string[] {
  return [...TOO_NEW, ...(readsFiles ? [] : [LOOKBEHIND])]
    .map((feature) => code.search(feature))
    .filter((at) => at >= 0)
    .map((at) => code.slice(at, at + 50));
}

/** It looks at all that is sent, so also at the other packages and the libraries. */
export function checkOldestBrowsers(): Plugin {
  return {
    name: "quorumbook:oldest-browsers",
    generateBundle(_options, bundle) {
      const faults = Object.values(bundle).flatMap((file) => {
        if (file.type !== "chunk") return [];
        const readsFiles = file.moduleIds.some((id) => /packages[\\/]sources[\\/]/.test(id));
        return tooNewIn(file.code, readsFiles).map((place) => `${file.fileName}: ${place}`);
      });
      if (faults.length > 0)
        this.error(
          `Safari 16 or Firefox 115 cannot run this. Avoid it, or supply it in old-browsers.ts:\n${faults.join("\n")}`,
        );
    },
  };
}

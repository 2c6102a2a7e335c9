import { SourceMap, type SourceMapPayload } from "node:module";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { readDisposable } from "@quorumbook/raft-store/platform";

/** A place in a checkout's bundle. Only those bundles have source maps. */
const PLACE = /(file:\/\/\/\S*?\/node_modules\/\.cache\/built\/\w+\/dist\/[\w.-]+\.js):(\d+):(\d+)/g;

const maps = new Map<string, SourceMap>();

/**
 * Replaces the places of a stack trace by those in the source. This happens when the trace is shown, because with
 * `--enable-source-maps` every server would parse the maps at its start, and keep them in memory.
 */
export function withSourceLines(text: string): string {
  return text.replaceAll(PLACE, (place, url: string, line: string, column: string) => {
    try {
      const file = `${fileURLToPath(url)}.map`;
      const map = maps.get(file) ?? new SourceMap(readDisposable<SourceMapPayload>(file)!);
      maps.set(file, map);
      const origin = map.findOrigin(Number(line), Number(column));
      if (!("fileName" in origin)) return place;
      return `${resolve(dirname(file), origin.fileName)}:${origin.lineNumber}:${origin.columnNumber}`;
    } catch {
      // A log outlives the build that wrote it.
      return place;
    }
  });
}

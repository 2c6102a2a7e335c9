import { importsOf } from "./imports-of.ts";
import { type Fault, isSource, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const WEB = "packages/web/src/";
const LOOSE = /^(?:parts\/)?[^/]+$/;
const BASE = /^parts\/(?:controls|graphics)\//;

/** Fixes the two ends of the web app's order. `folder-circles.ts` keeps all folders between them free of cycles. */
export const webLayers: Rule = {
  name: "the web app has its controls at the bottom, and its views on top",
  check: (files) => files.filter(({ path }) => path.startsWith(WEB) && isSource(path)).flatMap(faultsOf),
  canaries: [
    [file("parts/controls/a.ts", 'import type { X } from "../slip/b.ts";')],
    [file("parts/slip/a.ts", 'import type { X } from "../../views/b.tsx";')],
    [file("loose.ts", "export const x = 1;")],
    [file("parts/loose.ts", "export const x = 1;")],
  ],
  allowed: [
    [file("parts/controls/a.ts", 'import { x } from "../graphics/b.tsx";')],
    [file("main.tsx", 'import { App } from "./views/app.tsx";')],
  ],
};

function faultsOf(source: ProjectFile): Fault[] {
  const { path } = source;
  const own = path.slice(WEB.length);
  if (own === "main.tsx") return [];
  if (LOOSE.test(own))
    return [{ path, line: 1, message: "is a loose file; move it into the folder of its subject" }];
  return importsOf(source).flatMap(({ target = "", line }) => {
    const other = target.slice(WEB.length);
    if (other.startsWith("views/") && !own.startsWith("views/"))
      return [
        { path, line, message: `imports ${other}, but views are on top; move what it needs into parts/` },
      ];
    if (BASE.test(own) && other.startsWith("parts/") && !BASE.test(other))
      return [
        {
          path,
          line,
          message: `imports ${other}, but controls are below all subjects; pass it in, or move this file to its subject`,
        },
      ];
    return [];
  });
}

function file(path: string, text: string): ProjectFile {
  return projectFile(WEB + path, `${text}\n`);
}

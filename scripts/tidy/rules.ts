import { bannedCalls } from "./banned-calls.ts";
import { bookLayers } from "./book-layers.ts";
import { deadFiles } from "./dead-files.ts";
import { declaredJobs } from "./declared-jobs.ts";
import { featureTables } from "./feature-tables.ts";
import { fileNames } from "./file-names.ts";
import { folderCircles } from "./folder-circles.ts";
import { importBoundaries } from "./import-boundaries.ts";
import { namedPaths } from "./named-paths.ts";
import { nodeServices } from "./node-services.ts";
import { noDiary } from "./no-diary.ts";
import { oneWayToFetch } from "./one-way-to-fetch.ts";
import { oneWayToWrite } from "./one-way-to-write.ts";
import { oldVersions } from "./old-versions.ts";
import type { Fault, ProjectFile, Rule } from "./project-file.ts";
import { finishedTexts } from "./finished-texts.ts";
import { selectedTests } from "./selected-tests.ts";
import { tableHeaders } from "./table-headers.ts";
import { testedExamples } from "./tested-examples.ts";
import { twoKindsOfFile } from "./two-kinds-of-file.ts";
import { webLayers } from "./web-layers.ts";

export const rules: readonly Rule[] = [
  importBoundaries,
  bookLayers,
  folderCircles,
  webLayers,
  oneWayToWrite,
  oneWayToFetch,
  nodeServices,
  featureTables,
  bannedCalls,
  oldVersions,
  declaredJobs,
  twoKindsOfFile,
  deadFiles,
  finishedTexts,
  noDiary,
  tableHeaders,
  namedPaths,
  testedExamples,
  selectedTests,
  fileNames,
];

/** All faults in the project, and all canaries that their rule fails to reject. */
export function tidy(files: readonly ProjectFile[]): Fault[] {
  return rules.flatMap((rule) => [...brokenCanaries(rule), ...rule.check(files)]);
}

export function brokenCanaries(rule: Rule): Fault[] {
  const path = (canary: readonly ProjectFile[]) => canary[0]?.path ?? "";
  const describeFiles = (canary: readonly ProjectFile[]) => JSON.stringify(canary[0]?.text.trim() ?? "");
  const missed = rule.canaries.filter((canary) => rule.check(canary).length === 0);
  const falseAlarms = rule.allowed.filter((sample) => rule.check(sample).length > 0);
  return [
    ...missed.map((canary) => ({
      path: path(canary),
      line: 1,
      message: `the rule "${rule.name}" does not reject its canary: ${describeFiles(canary)}`,
    })),
    ...falseAlarms.map((sample) => ({
      path: path(sample),
      line: 1,
      message: `the rule "${rule.name}" rejects what it should allow: ${describeFiles(sample)}`,
    })),
  ];
}

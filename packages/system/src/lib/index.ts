// What every command-line program of the project uses.
export { CommandError } from "./command-error.ts";
export { exitCodes } from "./exit-codes.ts";
export { type HttpAnswer, httpJson } from "./http-json.ts";
export { type Options, readOptions, SEED_MAX, wholeNumber } from "./options.ts";
export { cacheCompiledCode, projectRoot, sourceFlags } from "./program-files.ts";
export { runCommand } from "./run-command.ts";
export { table } from "./table.ts";
export { until } from "./until.ts";

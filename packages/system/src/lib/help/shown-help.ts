import { withTypedCommands } from "../typed-command.ts";
import { fitHelp } from "./fit-help.ts";

/** A help text with commands that can be pasted here. At a terminal, it also fits the window. */
export function shownHelp(
  help: string,
  env = process.env,
  { columns }: { columns?: number } = process.stdout,
): string {
  const typed = withTypedCommands(help, env);
  return columns ? fitHelp(typed, columns) : typed;
}

// Commands that the reader pastes: into PowerShell on Windows, and into a POSIX shell elsewhere.
import { SYSTEM } from "./system.mjs";

const PLAIN_WORD = /^[\w/.:,@%+=-]+$/;

/** Quotes an argument if the shell would otherwise split or expand it. */
export function shellWord(text: string, system = SYSTEM): string {
  if (system === "win32") return /^[\w/\\.:-]+$/.test(text) ? text : powerShellString(text);
  return PLAIN_WORD.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Sets environment variables for a command. PowerShell keeps them until its window is closed. */
export function withVariables(
  variables: Readonly<Record<string, string>>,
  command: string,
  system = SYSTEM,
): string {
  const settings = Object.entries(variables).map(([name, value]) =>
    system === "win32" ? `$env:${name}=${powerShellString(value)};` : `${name}=${shellWord(value, system)}`,
  );
  return [...settings, command].join(" ").trimEnd();
}

/** PowerShell takes typographic quotes for plain ones too (about_Quoting_Rules). */
function powerShellString(text: string): string {
  return `'${text.replaceAll(/['‘’‚‛]/g, "$&$&")}'`;
}

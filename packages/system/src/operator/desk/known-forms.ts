// What this user has said about the columns and titles of earlier files.
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { configFolder, readDisposable, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { type KnownForm, withForm } from "@quorumbook/sources";
import type { Context } from "./desk-command.ts";

function fileOf(env: Context["env"]): string | undefined {
  const config = configFolder(env);
  return config && join(config, "quorumbook", "file-forms.json");
}

/** A list that is missing or damaged is empty: the preview then asks again. */
export function readKnownForms(env: Context["env"]): KnownForm[] {
  try {
    const forms = readDisposable<KnownForm[]>(fileOf(env) ?? "") ?? [];
    return forms.filter(({ key, columns = {}, titles = [] }) =>
      [key, ...Object.values(columns), ...titles].every((text) => typeof text === "string"),
    );
  } catch {
    return [];
  }
}

/** The file's work does not depend on this, so a failure is only reported. */
export function rememberForm({ env, output }: Context, form: KnownForm): void {
  try {
    const file = fileOf(env);
    if (file === undefined) throw new Error("set HOME or XDG_CONFIG_HOME");
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeDisposableSync(file, JSON.stringify(withForm(readKnownForms(env), form), undefined, 2));
  } catch (error) {
    output.progress(
      `The form of this file is not remembered: ${error instanceof Error ? error.message : ""}`,
    );
  }
}

import { readHeld } from "../shared-values/held-files.ts";
import { loadEnvFile } from "../../config/env-file.ts";
import { readDataDir } from "../../config/settings.ts";
import { settingsAmong, withHeld } from "./held-settings.ts";

/** Gives a command the settings that the servers have. Only a variable that was set for the command itself wins over them. */
export function loadSettings(env: NodeJS.ProcessEnv): void {
  const given = { ...env };
  loadEnvFile(env);
  const dataDir = readDataDir(env);
  const { values } = readHeld(dataDir);
  const held = withHeld({}, values, dataDir);
  for (const name of Object.keys(settingsAmong(values)).filter((one) => !given[one])) {
    if (name in held) env[name] = held[name];
    else Reflect.deleteProperty(env, name);
  }
}

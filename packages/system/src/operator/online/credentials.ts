import type { Credentials } from "./api.ts";
import { loginFolderFrom } from "./kept-login.ts";

/** Secrets come only from the environment, because all users of a machine can see arguments. */
export function credentialsFrom(env: Readonly<Record<string, string | undefined>>): Credentials {
  const token = env["QUORUMBOOK_TOKEN"];
  const username = env["QUORUMBOOK_USER"];
  const password = env["QUORUMBOOK_PASSWORD"];
  const loginFolder = loginFolderFrom(env);
  return {
    ...(loginFolder && { loginFolder }),
    ...(token && { token }),
    ...(username && { username }),
    ...(password && { password }),
  };
}

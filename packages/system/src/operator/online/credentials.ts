import { loginFolderFrom } from "./saved-login.ts";

/** A token, a name and password to get one, or the login that `quorumbook login` has saved. */
export interface Credentials {
  readonly token?: string;
  readonly username?: string;
  readonly password?: string;
  readonly loginFolder?: string;
}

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

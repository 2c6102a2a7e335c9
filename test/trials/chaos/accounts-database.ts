// MariaDB for auth-server, reached by a name, and the faults of both.
import { installSqlServer } from "../../../packages/auth-server/test/integration/sql-server.ts";
import { startNameServer } from "./name-server.ts";

export type Heal = () => Promise<void>;

export interface AccountsDatabase {
  readonly url: string;
  slowNameServer(): Promise<Heal>;
  fillPool(): Promise<Heal>;
  close(): Promise<void>;
}

const SLOW_MS = 6_000;

export async function openAccountsDatabase(folder: string): Promise<AccountsDatabase> {
  const names = await startNameServer(folder);
  const mariadb = await installSqlServer();
  await mariadb.start("--skip-name-resolve");
  const url = await mariadb.newDatabase();
  const root = await mariadb.connect(url);
  await root.query("grant all on *.* to auth@'127.0.0.1' identified by 'auth'");
  return {
    url: `${url.replace("root@127.0.0.1", "auth:auth@accounts.test")}?tls=off`,
    async slowNameServer() {
      names.delayMs = SLOW_MS;
      // Only new connections look the name up.
      await root.query("kill user auth");
      return async () => {
        names.delayMs = 0;
      };
    },
    async fillPool() {
      await root.query("lock tables users write");
      return async () => void (await root.query("unlock tables"));
    },
    async close() {
      root.destroy();
      await mariadb.remove();
    },
  };
}

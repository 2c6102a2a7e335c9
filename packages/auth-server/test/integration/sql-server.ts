// A MariaDB or MySQL server of the test's own: an empty folder, a free port, gone afterwards.
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { delimiter, join } from "node:path";
import { type Connection, createConnection } from "mysql2/promise";
import { Folder, freePort, outputOf, Program } from "@quorumbook/test-support";

function find(program: string): string | undefined {
  const folders = [...(process.env.PATH ?? "").split(delimiter), "/usr/sbin"];
  return folders.map((folder) => join(folder, program)).find((path) => existsSync(path));
}

const SERVER = find("mariadbd");
const INSTALLER = find("mariadb-install-db");
export const isInstalled = SERVER !== undefined && INSTALLER !== undefined;
/** Debian's `mysqld` is MariaDB, so this variable names the program of MySQL 8 or newer. */
const MYSQLD = process.env["MYSQLD"];
export const PRODUCTS = MYSQLD ? (["MariaDB", "MySQL"] as const) : (["MariaDB"] as const);
export const HOW_TO_INSTALL = "apt-get install mariadb-server";

type Pem = string | Buffer;

export interface SqlServer {
  /** A new, empty database; its URL as DATABASE_URL takes it. MySQL has then forgotten every password of its cache. */
  newDatabase(): Promise<string>;
  start(...options: string[]): Promise<void>;
  stop(signal: "SIGTERM" | "SIGKILL"): Promise<void>;
  connect(url: string): Promise<Connection>;
  pause(): Promise<void>;
  resume(): void;
  /** Serves TLS with these from now on; without them it does not. */
  useCertificate(credentials: { readonly key: Pem; readonly cert: Pem; readonly ca: Pem }): Promise<void>;
  /** The file with the authority of the certificate in use. */
  readonly authorityFile: string;
  /** The RSA key that MySQL has made for itself. */
  readonly serverKeyFile: string;
  remove(): Promise<void>;
}

export async function installSqlServer(product: "MariaDB" | "MySQL" = "MariaDB"): Promise<SqlServer> {
  const isMysql = product === "MySQL";
  const [program, installer] = isMysql ? [MYSQLD, MYSQLD] : [SERVER, INSTALLER];
  if (program === undefined || installer === undefined) throw new Error(HOW_TO_INSTALL);
  const own = new Folder("sql");
  const folder = own.path;
  const data = join(folder, "data");
  // Both run as root only if they are told to.
  const user = `--user=${userInfo().username}`;
  const noPassword = isMysql ? "--initialize-insecure" : "--auth-root-authentication-method=normal";
  await outputOf([installer, "--no-defaults", `--datadir=${data}`, noPassword, user]);
  const tls = { key: join(folder, "key.pem"), cert: join(folder, "cert.pem"), ca: join(folder, "ca.pem") };
  const port = await freePort();
  const root = `mysql://root@127.0.0.1:${port}`;
  let server: Program | undefined;
  let databases = 0;

  async function stop(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    await server?.stop(signal);
  }

  async function start(...options: string[]): Promise<void> {
    const place = [`--datadir=${data}`, `--socket=${join(folder, "socket")}`, `--port=${port}`];
    const args = [
      "--no-defaults",
      ...place,
      "--bind-address=127.0.0.1",
      "--innodb-buffer-pool-size=32M",
      ...(existsSync(tls.cert)
        ? [`--ssl-key=${tls.key}`, `--ssl-cert=${tls.cert}`, `--ssl-ca=${tls.ca}`]
        : []),
      ...(isMysql ? ["--mysqlx=OFF", "--performance-schema=OFF", "--skip-log-bin"] : []),
      user,
      ...options,
    ];
    server = new Program([program as string, ...args], { name: product, isShared: true });
    await server.waitFor("takes connections", async () => {
      await (await createConnection(`${root}/mysql`)).end();
      return true;
    });
  }

  return {
    start,
    stop,
    async newDatabase() {
      const name = `auth${(databases += 1)}`;
      const connection = await createConnection(`${root}/mysql`);
      await connection.query(`create database ${name}`);
      if (isMysql) {
        // An empty password needs no key, so these tests sign in as an operator's auth-server does.
        await connection.query("create user if not exists book identified by 'a-password'");
        await connection.query(`grant all on ${name}.* to book`);
        await connection.query("flush privileges");
      }
      await connection.end();
      return `${isMysql ? root.replace("root", "book:a-password") : root}/${name}`;
    },
    connect: (uri) => createConnection({ uri, allowPublicKeyRetrieval: true }),
    pause: async () => await server?.pause(),
    resume: () => server?.resume(),
    authorityFile: tls.ca,
    serverKeyFile: join(data, "public_key.pem"),
    async useCertificate(credentials) {
      for (const part of ["key", "cert", "ca"] as const) await writeFile(tls[part], credentials[part]);
      await stop("SIGTERM");
      await start();
    },
    async remove() {
      await stop("SIGKILL");
      own.remove();
    },
  };
}

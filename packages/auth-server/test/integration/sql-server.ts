// A MariaDB or MySQL server of the test's own: an empty folder, a free port, gone afterwards.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { type Connection, createConnection } from "mysql2/promise";
import { freePort } from "@quorumbook/test-support";

const run = promisify(execFile);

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
  pause(): void;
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
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-sql-"));
  const data = join(folder, "data");
  // Both run as root only if they are told to.
  const user = `--user=${userInfo().username}`;
  const noPassword = isMysql ? "--initialize-insecure" : "--auth-root-authentication-method=normal";
  await run(installer, ["--no-defaults", `--datadir=${data}`, noPassword, user]);
  const tls = { key: join(folder, "key.pem"), cert: join(folder, "cert.pem"), ca: join(folder, "ca.pem") };
  const port = await freePort();
  const root = `mysql://root@127.0.0.1:${port}`;
  let child: ChildProcess | undefined;
  let databases = 0;

  async function isUp(): Promise<boolean> {
    try {
      await (await createConnection(`${root}/mysql`)).end();
      return true;
    } catch {
      return false;
    }
  }

  async function stop(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, "exit");
    child.kill(signal);
    await exited;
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
    child = spawn(program as string, args, { stdio: "ignore" });
    const deadline = performance.now() + 60_000;
    while (!(await isUp())) {
      if (performance.now() > deadline) throw new Error(`${product} did not start within a minute`);
      await sleep(100);
    }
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
    pause: () => void child?.kill("SIGSTOP"),
    resume: () => void child?.kill("SIGCONT"),
    authorityFile: tls.ca,
    serverKeyFile: join(data, "public_key.pem"),
    async useCertificate(credentials) {
      for (const part of ["key", "cert", "ca"] as const) await writeFile(tls[part], credentials[part]);
      await stop("SIGTERM");
      await start();
    },
    async remove() {
      child?.kill("SIGCONT");
      await stop("SIGKILL");
      await rm(folder, { recursive: true, force: true });
    },
  };
}

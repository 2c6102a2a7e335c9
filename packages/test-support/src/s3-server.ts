// MinIO on loopback, with one empty bucket.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "./free-port.ts";

export interface S3Server {
  /** The settings of a client. */
  readonly env: Readonly<Record<string, string>>;
  readonly pid: number | undefined;
  stop(): Promise<void>;
}

/** Undefined if `minio` is not installed. */
export async function startS3(folder: string, bucket: string): Promise<S3Server | undefined> {
  if (spawnSync("minio", ["--version"]).error !== undefined) return undefined;
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  const [user, password] = ["quorumbook-test", "a-secret-of-the-test"];
  await mkdir(join(folder, "data", bucket), { recursive: true });
  const settings = {
    MINIO_ROOT_USER: user,
    MINIO_ROOT_PASSWORD: password,
    MINIO_UPDATE: "off",
    MINIO_BROWSER: "off",
  };
  const server = spawn("minio", ["server", "--quiet", "--address", address, join(folder, "data")], {
    env: { PATH: process.env["PATH"], HOME: folder, ...settings },
    stdio: "ignore",
  });
  const ended = once(server, "exit");
  while ((await fetch(`http://${address}/minio/health/cluster`).catch(() => undefined))?.ok !== true) {
    if (server.exitCode !== null) throw new Error(`minio ended with ${server.exitCode}`);
    await sleep(100);
  }
  return {
    env: { AWS_ENDPOINT_URL: `http://${address}`, AWS_ACCESS_KEY_ID: user, AWS_SECRET_ACCESS_KEY: password },
    pid: server.pid,
    async stop() {
      server.kill("SIGKILL");
      await ended;
    },
  };
}

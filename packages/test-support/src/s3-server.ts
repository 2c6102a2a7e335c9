// MinIO on loopback, with one empty bucket.
import { spawnSync } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { freeAddress } from "./kit/ports.ts";
import { Program } from "./kit/program.ts";

export interface S3Server {
  /** The settings of a client. */
  readonly env: Readonly<Record<string, string>>;
  readonly pid: number | undefined;
  stop(): Promise<void>;
}

/** Undefined if `minio` is not installed. */
export async function startS3(folder: string, bucket: string): Promise<S3Server | undefined> {
  if (spawnSync("minio", ["--version"]).error !== undefined) return undefined;
  const address = await freeAddress();
  const [user, password] = ["quorumbook-test", "a-secret-of-the-test"];
  await mkdir(join(folder, "data", bucket), { recursive: true });
  const settings = {
    MINIO_ROOT_USER: user,
    MINIO_ROOT_PASSWORD: password,
    MINIO_UPDATE: "off",
    MINIO_BROWSER: "off",
  };
  const server = new Program(["minio", "server", "--quiet", "--address", address, join(folder, "data")], {
    env: { HOME: folder, ...settings },
    isShared: true,
  });
  await server.waitFor("is healthy", async () => (await fetch(`http://${address}/minio/health/cluster`)).ok);
  return {
    env: { AWS_ENDPOINT_URL: `http://${address}`, AWS_ACCESS_KEY_ID: user, AWS_SECRET_ACCESS_KEY: password },
    pid: server.pid,
    stop: async () => void (await server.stop("SIGKILL")),
  };
}

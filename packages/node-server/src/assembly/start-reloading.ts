// Gives renewed certificates and secrets to the node, without a restart. While new ones cannot be used, the old ones stay.
import { isDeepStrictEqual } from "node:util";
import type { Environment, Job, Jobs } from "@quorumbook/server-kit";
import { watchSecrets } from "../security/rotated-secrets.ts";

/** The TLS files are also read this often, because Kubernetes and others send no SIGHUP after a renewal. */
const TLS_RELOAD_MS = 60_000;
const SECRETS_RELOAD_MS = 1_000;

interface Reloadable<Files> {
  readonly initial: Files;
  readonly read: () => Files;
  readonly apply: (files: Files) => void;
}

interface Reloading<Tls> {
  readonly env: Environment;
  readonly tls: Reloadable<Tls>;
  readonly secrets: Reloadable<Environment>;
  readonly say: (message: string) => void;
}

/** @returns a function that reads both at once */
export function startReloading<Tls>(jobs: Jobs, { env, tls, secrets, say }: Reloading<Tls>): () => void {
  const tlsJob: Job = {
    name: "tls-files",
    purpose: "load the new TLS files for Raft",
    subject: "certificate",
    everyMs: TLS_RELOAD_MS,
    retryMs: 5_000,
    run: reloader(tls, () => say("loaded new TLS files for Raft")),
  };
  const apply = (renewed: Environment): void => {
    // A rotation replaces the certificates too.
    void jobs.runNow(tlsJob);
    secrets.apply(renewed);
  };
  const secretsJob: Job = {
    name: "secrets",
    purpose: "load the new secrets",
    subject: "keys",
    everyMs: SECRETS_RELOAD_MS,
    wakeOn: (wake) => watchSecrets(env, wake),
    run: reloader({ ...secrets, apply }, () => say("loaded new secrets")),
  };
  jobs.start(tlsJob, secretsJob);
  // A rotation may have come while the node opened its log.
  void jobs.runNow(secretsJob);
  return () => {
    for (const job of [tlsJob, secretsJob]) void jobs.runNow(job);
  };
}

function reloader<Files>({ initial, read, apply }: Reloadable<Files>, onLoaded: () => void): () => void {
  let current = initial;
  return () => {
    const files = read();
    if (isDeepStrictEqual(files, current)) return;
    apply(files);
    current = files;
    onLoaded();
  };
}

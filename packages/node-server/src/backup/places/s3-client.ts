// Amazon's client, set up for backups. It is large, so only a place on S3 loads this file, at its first request.
import { createHash } from "node:crypto";
import { S3 } from "@aws-sdk/client-s3";
import { usesProxy } from "@quorumbook/server-kit";
import type { S3Credentials } from "./s3-credentials.ts";

export { Upload } from "@aws-sdk/lib-storage";

export interface S3Access {
  readonly endpoint: string;
  readonly region: string;
  /** Without them the client looks for the machine's own, such as the role of an instance or a pod. */
  readonly credentials: (() => Promise<S3Credentials>) | undefined;
}

/** The store may be silent this long, also in the middle of a transfer. */
const SILENCE_MS = 10_000;
const ATTEMPTS_MAX = 4;

export function s3Client({ endpoint, region, credentials }: S3Access): S3 {
  // The SDK makes its own agents, which ignore Node's proxy setting.
  const viaProxy = { proxyEnv: process.env };
  const client = new S3({
    endpoint,
    region,
    forcePathStyle: true,
    // The mode `auto`, which a file of the machine could set, asks the instance's metadata service.
    defaultsMode: "standard",
    maxAttempts: ATTEMPTS_MAX,
    requestHandler: {
      connectionTimeout: SILENCE_MS,
      socketTimeout: SILENCE_MS,
      ...(usesProxy() && { httpAgent: viaProxy, httpsAgent: viaProxy }),
    },
    // Not every store knows Amazon's newer checksums, and each object has a check of its own in its encryption.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    // The client keeps credentials until they expire, so these expire at once.
    ...(credentials && { credentials: async () => ({ ...(await credentials()), expiration: new Date() }) }),
  });
  // With this header every store refuses a body that was damaged on its way. A bucket with Object Lock demands it.
  client.middlewareStack.add(
    (next) => (input) => {
      const { body, headers } = input.request as { body: unknown; headers: Record<string, string> };
      if (typeof body === "string" || body instanceof Uint8Array)
        headers["content-md5"] = createHash("md5").update(body).digest("base64");
      return next(input);
    },
    { step: "build" },
  );
  return client;
}

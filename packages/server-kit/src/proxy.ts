// With NODE_USE_ENV_PROXY=1 or --use-env-proxy, Node sends every `fetch` through HTTP_PROXY or HTTPS_PROXY. That suits feeds
// and webhooks, but calls between our own servers must stay direct.

export function usesProxy(): boolean {
  const { NODE_USE_ENV_PROXY, NODE_OPTIONS = "" } = process.env;
  return (
    NODE_USE_ENV_PROXY === "1" || [NODE_OPTIONS, ...process.execArgv].join(" ").includes("--use-env-proxy")
  );
}

/** Adds loopback and these hosts to NO_PROXY, which `fetch` reads at each call, and which child processes inherit. */
export function bypassProxy(...hosts: readonly string[]): void {
  if (!usesProxy()) return;
  const { env } = process;
  const listed = (env["no_proxy"] ?? env["NO_PROXY"] ?? "").split(/[,\s]+/).filter((host) => host !== "");
  if (listed.includes("*")) return;
  const all = [...new Set([...listed, "127.0.0.1", "localhost", "[::1]", ...hosts])].join(",");
  Object.assign(env, { no_proxy: all, NO_PROXY: all });
}

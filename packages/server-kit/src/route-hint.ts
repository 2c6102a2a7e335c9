// Explains a request that found no route, if only its method or a trailing slash is wrong.

const METHODS = ["GET", "POST", "PUT", "PATCH", "DELETE"] as const;

/** Only the documented API gets a hint. Routes between the servers lie outside `/api/`. */
export function routeHint(
  { method, url }: { readonly method: string; readonly url: string },
  hasRoute: (method: (typeof METHODS)[number], path: string) => boolean,
): string | undefined {
  const [given = ""] = url.split("?");
  if (!given.startsWith("/api/")) return undefined;
  const path = given.endsWith("/") ? given.slice(0, -1) : given;
  const methods: readonly string[] = METHODS.filter((one) => hasRoute(one, path));
  if (methods.length === 0) return undefined;
  const hints = [
    ...(path === given ? [] : ["Remove the trailing slash from the path."]),
    ...(methods.includes(method) ? [] : [`This path takes ${methods.join(" or ")}, not ${method}.`]),
  ];
  return hints.length === 0 ? undefined : hints.join(" ");
}

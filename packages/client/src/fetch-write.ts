// After a 301, 302 or 303, `fetch` would send a write again as a GET, whose response looks like a success.
import { fetchOverHttp1 } from "@quorumbook/server-kit/http1";

const REDIRECTS_MAX = 5;

/** Follows only the redirects that keep the method and the body. A browser hides which kind it has met, so it follows none. */
export async function fetchWrite(
  address: URL,
  init: RequestInit,
  left: number = REDIRECTS_MAX,
): Promise<Response> {
  const response = await fetchOverHttp1(address, { ...init, redirect: "manual" });
  const location = response.headers.get("location");
  if (![307, 308].includes(response.status) || location === null || left === 0) return response;
  await response.body?.cancel();
  const next = new URL(location, address);
  const headers = new Headers(init.headers);
  // Like `fetch`, it gives no credentials to another origin.
  if (next.origin !== address.origin) for (const name of ["authorization", "cookie"]) headers.delete(name);
  return await fetchWrite(next, { ...init, headers }, left - 1);
}

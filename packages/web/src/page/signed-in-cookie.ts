// Safari deletes local storage after some days without a visit. So the server marks a long session with a cookie that
// the page can read, and that holds no secret.

/** Cookies ignore ports, so the name has it. Behind a proxy, the server may take https for http. */
const NAMES = (location.port ? [location.port] : ["443", "80"]).map((port) => `quorumbook_signed_in_${port}`);

export function hasSignedInCookie(): boolean {
  return document.cookie.split("; ").some((cookie) => NAMES.includes(cookie.split("=", 1)[0] ?? ""));
}

export function dropSignedInCookie(): void {
  for (const name of NAMES) document.cookie = `${name}=; path=/; max-age=0`;
}

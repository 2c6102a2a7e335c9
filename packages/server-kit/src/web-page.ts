// What auth-server, the game nodes and the entry point agree on about the web page.

/** Game nodes serve the page below this path, for the time when no auth-server does. deploy/nginx has the same. */
export const SPARE_PAGE = "/page";

/** The page's Content-Security-Policy. */
export const PAGE_POLICY: Readonly<Record<string, readonly string[]>> = {
  "default-src": ["'none'"],
  "script-src": ["'self'"],
  "style-src": ["'self'"],
  "img-src": ["'self'", "data:"],
  "font-src": ["'self'"],
  "manifest-src": ["'self'"],
  // 'self' takes in ws: and wss: of the same host and port (CSP 3, §6.7.2.8).
  "connect-src": ["'self'"],
  "base-uri": ["'none'"],
  "form-action": ["'self'"],
  "frame-ancestors": ["'none'"],
  "object-src": ["'none'"],
};

/** With this header, auth-server marks an answer that is the same for all guests. The entry point keeps it for a crowd. */
export const SHARED_HEADER = "quorumbook-shared";

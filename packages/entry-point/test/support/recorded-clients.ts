// The headers that common HTTP clients sent with a bet, recorded with their default settings. `own` is our client, and Go
// is 1.19. Go and Java send chunks when the body is a stream.

export const RECORDED_CLIENTS = {
  own: [
    "host: book.example",
    "connection: keep-alive",
    "accept: application/json",
    "authorization: Bearer TOKEN",
    "idempotency-key: KEY",
    "content-type: application/json",
    "accept-language: *",
    "sec-fetch-mode: cors",
    "user-agent: node",
    "accept-encoding: gzip, deflate",
    "content-length: LENGTH",
  ],
  go: [
    "Host: book.example",
    "User-Agent: Go-http-client/1.1",
    "Content-Length: LENGTH",
    "Authorization: Bearer TOKEN",
    "Content-Type: application/json",
    "Idempotency-Key: KEY",
    "Accept-Encoding: gzip",
  ],
  go_chunked: [
    "Host: book.example",
    "User-Agent: Go-http-client/1.1",
    "Transfer-Encoding: chunked",
    "Authorization: Bearer TOKEN",
    "Content-Type: application/json",
    "Idempotency-Key: KEY",
    "Accept-Encoding: gzip",
  ],
  java: [
    "Connection: Upgrade, HTTP2-Settings",
    "Content-Length: LENGTH",
    "Host: book.example",
    "HTTP2-Settings: AAEAAEAAAAIAAAAAAAMAAAAAAAQBAAAAAAUAAEAAAAYABgAA",
    "Upgrade: h2c",
    "User-Agent: Java-http-client/17.0.15",
    "Authorization: Bearer TOKEN",
    "Content-Type: application/json",
    "Idempotency-Key: KEY",
  ],
  java_chunked: [
    "Connection: Upgrade, HTTP2-Settings",
    "Host: book.example",
    "HTTP2-Settings: AAEAAEAAAAIAAAAAAAMAAAAAAAQBAAAAAAUAAEAAAAYABgAA",
    "Transfer-encoding: chunked",
    "Upgrade: h2c",
    "User-Agent: Java-http-client/17.0.15",
    "Authorization: Bearer TOKEN",
    "Content-Type: application/json",
    "Idempotency-Key: KEY",
  ],
  okhttp: [
    "Authorization: Bearer TOKEN",
    "Idempotency-Key: KEY",
    "Content-Type: application/json; charset=utf-8",
    "Content-Length: LENGTH",
    "Host: book.example",
    "Connection: Keep-Alive",
    "Accept-Encoding: gzip",
    "User-Agent: okhttp/3.13.1",
  ],
  curl: [
    "Host: book.example",
    "User-Agent: curl/7.88.1",
    "Authorization: Bearer TOKEN",
    "Idempotency-Key: KEY",
    "Content-Type: application/json",
    "Accept: application/json",
    "Content-Length: LENGTH",
  ],
  python_requests: [
    "Host: book.example",
    "User-Agent: python-requests/2.34.2",
    "Accept-Encoding: gzip, deflate",
    "Accept: */*",
    "Connection: keep-alive",
    "Authorization: Bearer TOKEN",
    "Idempotency-Key: KEY",
    "Content-Length: LENGTH",
    "Content-Type: application/json",
  ],
  axios: [
    "Accept: application/json, text/plain, */*",
    "Content-Type: application/json",
    "Authorization: Bearer TOKEN",
    "Idempotency-Key: KEY",
    "User-Agent: axios/1.23.0",
    "Content-Length: LENGTH",
    "Accept-Encoding: gzip, compress, deflate, br",
    "Host: book.example",
    "Connection: keep-alive",
  ],
  chromium: [
    "Host: book.example",
    "Connection: keep-alive",
    "Content-Length: LENGTH",
    'sec-ch-ua-platform: "Linux"',
    "Authorization: Bearer TOKEN",
    "Idempotency-Key: KEY",
    'sec-ch-ua: "Not:A-Brand";v="8", "Chromium";v="156", "HeadlessChrome";v="156"',
    "Content-Type: application/json",
    "sec-ch-ua-mobile: ?0",
    "User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) HeadlessChrome/156.0.8078.159 Safari/537.36",
    "Accept: */*",
    "Origin: http://book.example",
    "Sec-Fetch-Site: same-origin",
    "Sec-Fetch-Mode: cors",
    "Sec-Fetch-Dest: empty",
    "Referer: http://book.example/",
    "Accept-Encoding: gzip, deflate, br, zstd",
  ],
};

export type RecordedClient = keyof typeof RECORDED_CLIENTS;

/** The bytes of a bet from this client. @param body in ASCII */
export function recordedBet(client: RecordedClient, token: string, key: string, body: string): string {
  const values: Record<string, string> = { TOKEN: token, KEY: key, LENGTH: String(body.length) };
  const headers = RECORDED_CLIENTS[client]
    .join("\r\n")
    .replaceAll(/TOKEN|KEY|LENGTH/g, (name) => values[name] ?? "");
  const sent = client.endsWith("_chunked") ? `${body.length.toString(16)}\r\n${body}\r\n0\r\n\r\n` : body;
  return `POST /api/bets HTTP/1.1\r\n${headers}\r\n\r\n${sent}`;
}

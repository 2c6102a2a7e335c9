// Records the routes, codes, headers and message types that the tour has covered.
import { keepExchange } from "../support/examples.ts";
import type { Answer } from "../support/http.ts";
import { ROUTES } from "./rows.ts";

// A fixed word wins over a parameter, as in the routers. "{" sorts after every letter.
const patterns = ROUTES.toSorted().map((row) => {
  const [method = "", path = ""] = row.split(" ");
  const escaped = path.replaceAll(".", "\\.").replaceAll(/\{\w+\}/g, "[^/]+");
  return { row, method, path: new RegExp(`^${escaped}$`) };
});

export class Coverage {
  /** Routes that were answered with success. */
  readonly routes = new Set<string>();
  readonly codes = new Set<string>();
  readonly requestHeaders = new Set<string>();
  readonly answerHeaders = new Set<string>();
  readonly said = new Set<string>();
  readonly heard = new Set<string>();

  exchange(
    method: string,
    path: string,
    headers: Readonly<Record<string, string>>,
    answer: Answer<unknown>,
    payload?: unknown,
  ): void {
    const bare = path.split("?", 1)[0] ?? "";
    const known = patterns.find((one) => one.method === method && one.path.test(bare));
    if (known !== undefined && answer.status < 300) {
      this.routes.add(known.row);
      keepExchange(known.row, { path, body: payload, status: answer.status, answer: answer.body });
    }
    const code = (answer.body as { code?: string } | undefined)?.code;
    if (answer.status >= 400 && code !== undefined) this.codes.add(code);
    for (const name of Object.keys(headers)) this.requestHeaders.add(name);
    for (const name of Object.keys(answer.headers)) this.answerHeaders.add(name);
  }
}

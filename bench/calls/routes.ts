// The routes of both OpenAPI descriptions, and a session that times them by their names.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { recordedExamples } from "../../scripts/manual/examples.ts";
import { PASSWORD } from "../lib/started-book.ts";
import { type Phase, Samples } from "./samples.ts";
import { type Caller, type ServedBook, usernameOf } from "./served-book.ts";

interface Description {
  readonly paths: Record<string, Record<string, { readonly description: string }>>;
}

export interface Call {
  /** It takes the place of the path's parameter. */
  readonly id?: string | number;
  readonly query?: string;
  /** Its fields replace those of the body in the reference's example. */
  readonly body?: object;
  /** By default, the admin calls what only staff may, and the first customer the rest. */
  readonly as?: Caller;
}

/** What the bench reads of a response. It knows which route has which fields. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Json = any;

const DESCRIPTIONS = ["node-server/description/node-api.json", "auth-server/description/accounts-api.json"];
const FOR_CUSTOMERS = /\*\*Who:\*\* (?:Anyone|Every role|The role `bettor`)/;
const EXAMPLES = recordedExamples().routes;

/** Whether each route is for staff, by a name such as `GET /api/games/{id}`. */
export const ROUTES: ReadonlyMap<string, boolean> = new Map(
  DESCRIPTIONS.flatMap((file) => {
    const { paths } = JSON.parse(readFileSync(join(projectRoot, "packages", file), "utf8")) as Description;
    return Object.entries(paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(
        ([method, { description }]) =>
          [`${method.toUpperCase()} ${path}`, !FOR_CUSTOMERS.test(description)] as const,
      ),
    );
  }),
);

export class Session {
  readonly served: ServedBook;
  readonly samples = new Samples();
  /** The last refusal of each call. */
  readonly refusals = new Map<string, string>();
  phase: Phase = "write";
  admin: Caller = {};
  customer: Caller = {};
  /** The cookies that the last response has set. */
  cookie: string | undefined;

  constructor(served: ServedBook) {
    this.served = served;
  }

  async signIn(): Promise<void> {
    [this.admin, this.customer] = [await this.logIn("admin"), await this.logIn(usernameOf(0))];
  }

  async logIn(username: string): Promise<Caller> {
    const body = { username, password: PASSWORD };
    const { status, text, cookie } = await this.served.request("POST", "/api/auth/login", {}, body);
    if (status !== 200) throw new Error(`${username} cannot log in: ${text}`);
    return { token: JSON.parse(text).accessToken, ...(cookie !== undefined && { cookie }) };
  }

  /** Times a call, unless it is refused. @returns its response, or undefined for a refusal */
  async call(route: string, { id, query, body, as }: Call = {}, label: string = route): Promise<Json> {
    if (!ROUTES.has(route)) throw new Error(`no description has the route ${route}`);
    const [method = "", pattern = ""] = route.split(" ");
    const path = pattern.replace(/\{\w+\}/, String(id)) + (query === undefined ? "" : `?${query}`);
    const example = EXAMPLES[route]?.body as object | undefined;
    const caller = as ?? (ROUTES.get(route) ? this.admin : this.customer);
    const fields = (example ?? body) && { ...example, ...body };
    for (let [cpuMs, turnMs] = [0, 0]; ;) {
      const answer = await this.served.request(method, path, caller, fields);
      this.cookie = answer.cookie;
      if (answer.status >= 300) {
        this.refusals.set(
          label,
          `${answer.status} ${answer.text.replace(/^.*?"detail":/, "").slice(0, 300)}`,
        );
        return undefined;
      }
      [cpuMs, turnMs] = [cpuMs + answer.cpuMs, Math.max(turnMs, answer.turnMs)];
      const json = answer.text.startsWith("{") ? JSON.parse(answer.text) : {};
      // A long count takes several requests, which are one call.
      if (json.progress < 1) continue;
      this.samples.add(label, this.phase, { cpuMs, turnMs, bytes: answer.bytes });
      return json;
    }
  }
}

// At a club's first start, this takes the place of the playground's routes. So nothing there can kill a node.
import type { IncomingMessage, ServerResponse } from "node:http";
import { isFromThisMachine } from "@quorumbook/server-kit";
import { DEMO_PREFIX } from "../control/control-server.ts";
import { refuse } from "../demo/page-requests.ts";
import { httpJson } from "../lib/http-json.ts";
import type { AdminCredentials } from "../supervisor/create-admin.ts";
import { hasPlayMoney } from "./conditions.ts";
import { SignInLink } from "./sign-in-link.ts";

export class ClubSignIn {
  readonly #entry: string;
  readonly #link: SignInLink;
  #address: string | undefined;

  /** @param entry the gateway's address on loopback */
  constructor(entry: string) {
    this.#entry = entry;
    this.#link = new SignInLink(entry);
  }

  /**
   * @param address where members reach the club. The organiser signs in there too, because the page makes its
   * invitations from the browser's address
   * @returns undefined if the book may have real money
   */
  async issue(admin: AdminCredentials, address: string): Promise<string | undefined> {
    if (!(await this.#hasNoMoney())) return undefined;
    this.#address = address;
    return this.#link.issue(admin, `${address}admin/club`);
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    request.resume();
    const { method, url, headers } = request;
    const isAllowed =
      this.#address !== undefined &&
      `${method} ${url}` === `POST ${DEMO_PREFIX}/playground/sign-in` &&
      isFromThisMachine(String(headers["x-forwarded-for"]), headers, this.#address) &&
      (await this.#hasNoMoney());
    if (isAllowed) await this.#link.signIn(request, response);
    else refuse(response, 404, "not_found");
  }

  async #hasNoMoney(): Promise<boolean> {
    const rules = await httpJson(`${this.#entry}/api/rules?consistency=linearizable`).catch(() => undefined);
    return rules?.status === 200 && hasPlayMoney(rules.json as object, true);
  }
}

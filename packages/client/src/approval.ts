// The `approval` of a `second_person_required` refusal: one admin's request, for another admin to confirm.

export interface Approval {
  /** The id of the admin who asked. */
  readonly by: string;
  /** Only a change of the rules is a PUT. */
  readonly method: "POST" | "PUT";
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
  readonly expiresAt: string;
}

const GUARDED_PATH =
  /^\/api\/(games|fixtures|admin)\/((bets\/|multiples\/|users\/)?[\w-]+\/)?(settle|resettle|facts|void|void-bets|withdraw|bankroll|fund|write-off|forget)$/;

const PAYMENT_PATH = /^\/api\/admin\/payments(\/\d+\/(confirm|fail))?$/;
const RULES_PATH = "/api/admin/rules";

/** The request in an approval, or null if the text is not one. Only a node can check the signature. */
export function readApproval(text: string): Approval | null {
  try {
    const payload = /^([\w-]+)\.[\w-]+$/.exec(text)?.[1] ?? "";
    const bytes = Uint8Array.from(
      atob(payload.replaceAll("-", "+").replaceAll("_", "/")),
      (byte) => byte.codePointAt(0) ?? 0,
    );
    const { by, method, path, body, expiresAt } = JSON.parse(new TextDecoder().decode(bytes)) as Record<
      string,
      unknown
    >;
    if (typeof path !== "string" || (method !== "POST" && method !== "PUT")) return null;
    if (!(method === "PUT" ? path === RULES_PATH : GUARDED_PATH.test(path) || PAYMENT_PATH.test(path)))
      return null;
    if (typeof by !== "string" || typeof body !== "object" || body === null) return null;
    if (typeof expiresAt !== "string" || Number.isNaN(Date.parse(expiresAt))) return null;
    return { by, method, path, body: body as Approval["body"], expiresAt };
  } catch {
    return null;
  }
}

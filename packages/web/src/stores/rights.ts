// What the signed-in member of staff may do. Each server derives that from its routes' declarations and its settings.
import { signal } from "@preact/signals";
import type { Commands, Role, RouteAnswer, RouteName } from "@quorumbook/client";

type OfAccounts = RouteAnswer<"GET /api/auth/me/rights">;

interface Known {
  readonly ofBook?: readonly string[] | undefined;
  readonly needApproval?: readonly string[] | undefined;
  readonly ofAccounts?: OfAccounts | undefined;
  /** Both servers were asked, whether they answered or not. */
  readonly wasAsked: boolean;
}

/** The rights of one user in one role. */
export class Rights {
  readonly #role: Role;
  readonly #known = signal<Known>({ wasAsked: false });

  constructor(role: Role) {
    this.#role = role;
  }

  /** An admin is offered everything until the server answers, so that they can work while the other one is down. */
  may(route: RouteName): boolean {
    const { ofBook, ofAccounts } = this.#known.value;
    return (
      (route.includes(" /api/auth/") ? ofAccounts?.routes : ofBook)?.includes(route) ?? this.#role === "admin"
    );
  }

  /** Whether every call of this route waits for a second admin. Others may wait too, by what they ask for. */
  needsApproval(route: RouteName): boolean {
    return this.#known.value.needApproval?.includes(route) ?? false;
  }

  get hasGuards(): boolean {
    return this.#known.value.needApproval !== undefined;
  }

  get wasAsked(): boolean {
    return this.#known.value.wasAsked;
  }

  /** The roles and the scopes of keys that only a command on the server gives. */
  get ofServer(): Pick<OfAccounts, "serverRoles" | "serverScopes"> {
    return this.#known.value.ofAccounts ?? { serverRoles: [], serverScopes: [] };
  }

  /** Returns false if it should be repeated. */
  async read(commands: Pick<Commands, "call">): Promise<boolean> {
    const [book, accounts] = await Promise.all([
      commands.call("GET /api/rights", { query: {} }),
      commands.call("GET /api/auth/me/rights", {}),
    ]);
    const before = this.#known.peek();
    this.#known.value = {
      ofBook: book.ok ? book.value.routes : before.ofBook,
      needApproval: book.ok ? book.value.needApproval : before.needApproval,
      ofAccounts: accounts.ok ? accounts.value : before.ofAccounts,
      wasAsked: true,
    };
    return book.ok && accounts.ok;
  }
}

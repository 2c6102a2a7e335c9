import { effect } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { rules, session } from "../../page/client.ts";
import { router } from "../../page/routing.ts";

/** Staff who arrive on the first page go on to the console. An admin of play money is a player, and stays. */
export function useLanding(): void {
  useLayoutEffect(() => {
    let arrivedId: string | undefined;
    return effect(() => {
      const [user, payments] = [session.user.value, rules.value?.payments];
      if (!user) arrivedId = undefined;
      if (!user || !payments || arrivedId === user.id || ["login", "doors"].includes(router.route.value.page))
        return;
      arrivedId = user.id;
      const isAtWork = user.role === "admin" ? payments === "cashier" : user.role !== "bettor";
      if (isAtWork && location.pathname + location.search === "/")
        router.go("/admin/start", { replace: true });
    });
  }, []);
}

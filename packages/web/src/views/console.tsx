import "../styles/console.css";
import { router } from "../routing.ts";
import { AdminGamePage } from "./admin-game.tsx";
import { AdminPage } from "./admin.tsx";
import { AuditPage } from "./audit.tsx";
import { NotFoundPage } from "./not-found.tsx";

/** The admins' screens: everything below /admin. */
export function Console() {
  const [screen = "", id] = router.path.value.split("/").slice(2);
  if (screen === "games" && id) return <AdminGamePage key={id} gameId={Number(id)} />;
  if (screen === "audit") return <AuditPage />;
  return screen === "" || screen === "games" ? <AdminPage /> : <NotFoundPage />;
}

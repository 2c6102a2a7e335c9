import { SuspendAll } from "../parts/desk/stops.tsx";
import { CreateGameForm } from "../parts/house/create-game-form.tsx";
import { GameTable } from "../parts/house/game-table.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { strings } from "../strings/staff.ts";

/** Games that belong to no match: single questions, pools and draws. */
export function AdminGamesPage() {
  return (
    <Screen
      title={strings.screens.games}
      tools={
        <div class="button-row">
          <SuspendAll />
        </div>
      }
    >
      <CreateGameForm />
      <GameTable />
    </Screen>
  );
}

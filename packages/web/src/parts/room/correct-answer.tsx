// The host corrects the answer of any question, without leaving the big screen.
import { useState } from "preact/hooks";
import { readPages } from "../../api/read-pages.ts";
import { hasWon } from "../../betting/winners.ts";
import { commands, games } from "../../page/client.ts";
import { Dialog } from "../controls/dialog.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { SettleDialog } from "../games/settle-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";

export function CorrectAnswer({ onClose }: { onClose: () => void }) {
  const { value, problem } = useAnswer(async () => {
    const answer = await readPages((cursor) =>
      commands.games({ status: "settled", standalone: true, cursor }),
    );
    if (answer.ok) for (const game of answer.value.items) games.put(game);
    return answer;
  }, []);
  const [chosenId, setChosenId] = useState(0);
  const chosen = games.find(chosenId)?.value;
  // A draw's result is nobody's mistake.
  const asked = value?.items.flatMap(
    ({ id, category }) => (category === "real" && games.find(id)?.value) || [],
  );
  return (
    <Dialog title="Correct an answer" onClose={onClose}>
      <div class="form manage-room">
        {!asked && <Pending problem={problem} />}
        {asked?.length === 0 && <p>No answer has been revealed yet.</p>}
        <ul>
          {asked?.map((game) => (
            <li key={game.id} class="spread">
              <span class="correct-row">
                <span class="cut">{game.question}</span>
                <b>
                  {game.outcomes.flatMap(({ key, label }) => (hasWon(game, key) ? label : [])).join(", ")}
                </b>
              </span>
              <button
                type="button"
                class="button small"
                aria-label={`Correct: ${game.question}`}
                onClick={() => setChosenId(game.id)}
              >
                Correct
              </button>
            </li>
          ))}
        </ul>
        <p>
          <button type="button" class="button primary" onClick={onClose}>
            Back
          </button>
        </p>
      </div>
      {chosen && (
        <SettleDialog game={chosen} action="resettle" expectsWinner onClose={() => setChosenId(0)} />
      )}
    </Dialog>
  );
}

import "../styles/draw.css";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { commands, games, readGame } from "../page/client.ts";
import { type DrawValues, drawValuesText, readDrawValues } from "../virtual/draw-claim.ts";
import { drawVerdict } from "../virtual/draw-verdict.ts";
import { download } from "../parts/controls/download.ts";
import { DrawSteps } from "../parts/betting/draw-steps.tsx";
import { DrawVerdictBanner } from "../parts/betting/draw-verdict.tsx";
import { RevealForm } from "../parts/house/reveal-form.tsx";
import { useClosing } from "../parts/controls/use-closing.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { drawWords as words } from "../strings/draws.ts";
import { problemText, strings } from "../strings/strings.ts";

/** Repeats a draw step by step, from a game's values or from pasted ones. */
export function DrawPage({ gameId }: { gameId: number | null }) {
  useTitle(words.title);
  const told = useSignal<DrawValues | null>(null);
  const own = useSignal<DrawValues | null>(null);
  const trouble = useSignal("");
  const game = gameId === null ? undefined : games.find(gameId)?.value;
  useEffect(() => {
    if (gameId === null) return;
    if (!games.peek(gameId)) void readGame(gameId);
    const read = async (): Promise<void> => {
      const answer = await commands.draw(gameId);
      if (answer.ok) told.value = answer.value;
      else trouble.value = answer.problem.code === "not_found" ? words.notDrawn : problemText(answer.problem);
    };
    void read();
    // Closing and settling publish more of the values.
  }, [gameId, game?.status]);
  const values = own.value ?? told.value;
  const isOwn = own.value !== null;
  const closing = useClosing(values?.closing);
  return (
    <article class="page draw">
      <p class="crumbs">
        {gameId === null ? (
          <a href="/">{strings.nav.matches}</a>
        ) : (
          <a href={`/games/${gameId}`}>{words.toGame}</a>
        )}
      </p>
      <div class="page-head">
        <h1>{words.title}</h1>
      </div>
      {game && <p>{game.question}</p>}
      <p class="quiet">{gameId === null ? words.introOwn : words.intro}</p>
      {trouble.value !== "" && told.value === null && <p class="trouble">{trouble.value}</p>}
      {gameId !== null && told.value === null && trouble.value === "" && <p class="quiet">{words.loading}</p>}
      {values && (
        <>
          <DrawVerdictBanner verdict={drawVerdict(values, isOwn ? undefined : game, closing)} />
          {isOwn && (
            <p class="card-foot">
              <span>{words.yours}</span>
              {told.value && (
                <button
                  type="button"
                  class="link"
                  onClick={() => {
                    own.value = null;
                  }}
                >
                  {words.backToGame}
                </button>
              )}
            </p>
          )}
          <DrawSteps values={values} game={values.gameId === game?.id ? game : undefined} closing={closing} />
        </>
      )}
      {game?.status === "closed" && told.value?.seeds.includes(null) && (
        <RevealForm
          gameId={game.id}
          onRevealed={(draw) => {
            told.value = draw;
          }}
        />
      )}
      <OwnValues
        shown={values}
        isOpen={gameId === null}
        onCheck={(given) => {
          own.value = given;
          scrollTo(0, 0);
        }}
      />
    </article>
  );
}

/** Values that the reader has from elsewhere: kept from earlier, or from another person. */
function OwnValues({
  shown,
  isOpen,
  onCheck,
}: {
  shown: DrawValues | null;
  isOpen: boolean;
  onCheck: (values: DrawValues) => void;
}) {
  const text = useSignal("");
  const trouble = useSignal("");
  const check = (event: SubmitEvent): void => {
    event.preventDefault();
    const values = readDrawValues(text.value);
    const isRefused = typeof values === "string";
    trouble.value = isRefused ? `${words.faults.malformed}. ${words.faultTexts.malformed} (${values})` : "";
    if (!isRefused) onCheck(values);
  };
  return (
    <details
      class="panel"
      open={isOpen}
      data-testid="own-values"
      onToggle={(event) => {
        // The field starts with the game's values, so that the reader can change one and see the check fail.
        if (event.currentTarget.open && text.value === "" && shown) text.value = drawValuesText(shown);
      }}
    >
      <summary>
        <h2>{words.own}</h2>
      </summary>
      <form class="form" onSubmit={check}>
        <label>
          <span>{words.values}</span>
          <textarea
            rows={12}
            spellcheck={false}
            aria-describedby="own-values-note"
            aria-invalid={trouble.value !== ""}
            value={text.value}
            onInput={(event) => {
              text.value = event.currentTarget.value;
              trouble.value = "";
            }}
          />
        </label>
        <p id="own-values-note" class={trouble.value === "" ? "hint" : "trouble"} role="status">
          {trouble.value === "" ? words.ownHint : trouble.value}
        </p>
        <p class="button-row">
          <button type="submit" class="button primary">
            {words.checkOwn}
          </button>
          {shown && (
            <button
              type="button"
              class="button"
              onClick={() => download(`draw-${shown.gameId}.json`, "application/json", drawValuesText(shown))}
            >
              {words.save}
            </button>
          )}
        </p>
      </form>
    </details>
  );
}

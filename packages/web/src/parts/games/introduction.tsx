import "../../styles/games.css";
import { session } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { gameWords as words } from "../../strings/games.ts";

/** A plain book without an open game says what it is, and how to open one. */
export function Introduction() {
  const mayOpen = may("POST /api/games");
  return (
    <>
      <section class="introduction">
        <h2>{words.idea}</h2>
        <ol hidden={mayOpen}>
          {words.steps.map(({ title, text }) => (
            <li key={title}>
              <b>{title}</b> {text}
            </li>
          ))}
        </ol>
      </section>
      {!mayOpen && (
        <div class="card panel way-in" role="status">
          <b>{words.none}</b>
          {session.state.value.type === "guest" && (
            <>
              <p>{words.password}</p>
              <a class="button primary" href="/login">
                {words.signIn}
              </a>
              <p class="hint">
                {words.lostPassword} <code translate={false}>quorumbook reset-link admin</code> (
                {words.inCheckout} <code translate={false}>npm run quorumbook reset-link admin</code>)
              </p>
            </>
          )}
        </div>
      )}
    </>
  );
}

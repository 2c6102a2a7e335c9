import { type Rule, RULES } from "../model/run.ts";
import type { Player } from "../player.ts";
import { BROKEN } from "../stories/broken.ts";

const COSTS: Readonly<Record<Rule, string>> = {
  "early-answer": "See it lose a bet",
  "any-vote": "See it lose a bet",
  "no-keys": "See it double a bet",
};

export function BrokenRules({ player }: { player: Player }) {
  const { broken } = player.run.value;
  const toggle = (rule: Rule) =>
    player.vary({ broken: RULES.filter((one) => broken.includes(one) !== (one === rule)) });
  return (
    <section class="lab-panel">
      <h2>Break a rule</h2>
      <p class="quiet">
        With these switches off, nothing you do can lose or double a bet. Flip one to replay the same run with
        that rule broken.
      </p>
      <ul class="switches">
        {RULES.map((rule) => (
          <li key={rule}>
            <label>
              <input
                type="checkbox"
                role="switch"
                checked={broken.includes(rule)}
                onChange={() => toggle(rule)}
              />
              {BROKEN[rule].title}
            </label>
            <a href={`#story=${rule}`} aria-label={`${COSTS[rule]}: ${BROKEN[rule].title}`}>
              {COSTS[rule]}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

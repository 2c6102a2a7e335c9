import { serverClock } from "../../page/client.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import type { Entry, Verb } from "./entry.ts";

export function InboxRow(props: {
  entry: Entry;
  isTicked: boolean;
  onTick: () => void;
  onVerb: (verb: Verb) => void;
}) {
  const { kind, subject, amount, note, since, actions, whole, batch } = props.entry;
  return (
    <tr tabIndex={-1} class={props.isTicked ? "ticked" : undefined}>
      <td class="inbox-tick">
        {batch && (
          <input type="checkbox" aria-label={batch.name} checked={props.isTicked} onChange={props.onTick} />
        )}
      </td>
      <th scope="row" class="inbox-kind">
        {kind}
      </th>
      {whole ? (
        <td colSpan={5} class="inbox-whole">
          <div>{whole}</div>
        </td>
      ) : (
        <>
          <td class="inbox-subject">{subject}</td>
          <td class="inbox-amount number">{amount !== undefined && formatMoney(amount)}</td>
          <td class="inbox-note">{note}</td>
          <td class="inbox-since">{since !== undefined && <Age since={since} />}</td>
          <td class="inbox-actions">
            {actions ?? (
              <span class="button-row">
                {(Object.keys(batch?.verbs ?? {}) as Verb[]).map((verb) => (
                  <button key={verb} type="button" class="button small" onClick={() => props.onVerb(verb)}>
                    {words.verbs[verb].text}
                  </button>
                ))}
              </span>
            )}
          </td>
        </>
      )}
    </tr>
  );
}

function Age({ since }: { since: string }) {
  const minutes = Math.max(0, Math.floor((serverClock.now.value - Date.parse(since)) / 60_000));
  return (
    <time dateTime={since} title={formatTime(since)}>
      {words.age(minutes)}
    </time>
  );
}

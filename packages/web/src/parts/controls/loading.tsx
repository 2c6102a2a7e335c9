import { useContext } from "preact/hooks";
import { strings } from "../../strings/first-load.ts";
import { PendingName } from "./pending-name.ts";

/** Names what is still loading, and holds its place. */
export function Loading() {
  const name = useContext(PendingName);
  // The style sheet writes the name, so that a search of the page finds only the real heading.
  return (
    <p class={name === "" ? "quiet" : "quiet pending"} data-name={name || undefined}>
      {strings.loading}
    </p>
  );
}

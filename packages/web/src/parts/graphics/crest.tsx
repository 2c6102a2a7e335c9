import { type Bearer, crestOf } from "../../colours/crest.ts";
import { teamFlags } from "../../page/team-flags.ts";

/** A club's shield or a country's flag; or a disc, for a person or a runner with its number. */
export function Crest({
  round,
  number,
  ...bearer
}: Bearer & {
  round?: boolean;
  number?: number | undefined;
}) {
  const flag = round || number ? undefined : teamFlags.value.get(bearer.name);
  if (flag !== undefined)
    return <i class="crest flag" aria-hidden="true" data-short={flag} data-long={flag} />;
  const { pattern, initial, code, field, trim, letters } = crestOf(bearer, number);
  return (
    <i
      class={`crest ${round || number ? "round" : pattern}`}
      aria-hidden="true"
      data-short={initial}
      data-long={code}
      style={{ "--field": field, "--trim": trim, "--letters": letters }}
    />
  );
}

import { crestOf } from "../../format/crest.ts";

/** A club's shield; or a disc, for a person or a runner with its number. */
export function Crest({
  name,
  round,
  number,
}: {
  name: string;
  round?: boolean;
  number?: number | undefined;
}) {
  const { pattern, initial, code, field, trim, letters } = crestOf(name, number);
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

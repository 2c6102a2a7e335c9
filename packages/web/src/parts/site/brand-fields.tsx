import { useState } from "preact/hooks";
import { ownerStyle } from "../../colours/owner-colours.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { type Draft, STANDARD_COLOUR } from "../../page/site.ts";
import { formatOdds, ODDS_FORMATS } from "../../text/odds.ts";
import { Trouble } from "../staff/trouble.tsx";
import { owner } from "../../strings/owner.ts";
import { Panel } from "../staff/panel.tsx";
import type { DraftPart } from "./draft-part.ts";

const words = owner.site;
const LOGO_BYTES_MAX = 100 * 1024;
const LOGO_TYPES = ["image/png", "image/webp"];
const COLOUR_PATTERN = " *#?(?:[0-9a-fA-F]{3}){1,2} *";

export function BrandFields(part: DraftPart) {
  const { draft, change } = part;
  return (
    <Panel title={words.brand}>
      <label>
        <span>{words.name}</span>
        <input
          required
          maxLength={64}
          value={draft.name}
          onInput={(event) => change({ name: event.currentTarget.value })}
        />
      </label>
      <LogoField {...part} />
      <ColourField {...part} />
      <Samples draft={draft} />
    </Panel>
  );
}

function LogoField({ draft, change }: DraftPart) {
  const [trouble, setTrouble] = useState<string | null>(null);
  const read = (field: HTMLInputElement): void => {
    const file = field.files?.[0];
    if (!file) return;
    const wrong = !LOGO_TYPES.includes(file.type)
      ? words.logoType
      : file.size > LOGO_BYTES_MAX
        ? words.logoTooLarge
        : null;
    setTrouble(wrong);
    if (wrong) return;
    const reader = new FileReader();
    reader.addEventListener("load", () => change({ logo: reader.result as string }));
    reader.readAsDataURL(file);
  };
  const [removals, setRemovals] = useState(0);
  const remove = (): void => {
    change({ logo: null });
    setRemovals(removals + 1);
  };
  return (
    <>
      <div class="site-row">
        <label>
          <span>{words.logo}</span>
          <input
            key={removals}
            type="file"
            accept={LOGO_TYPES.join()}
            onChange={(event) => read(event.currentTarget)}
          />
        </label>
        {draft.logo !== null && (
          <button type="button" class="button" aria-label={words.removeOne("the logo")} onClick={remove}>
            {words.remove}
          </button>
        )}
      </div>
      <Trouble of={trouble} />
    </>
  );
}

function ColourField({ draft, change }: DraftPart) {
  const [typed, setTyped] = useState(draft.brandColour ?? "");
  const onInput = ({ currentTarget: { value, validity } }: { currentTarget: HTMLInputElement }): void => {
    setTyped(value);
    const digits = value.replace(/\W/g, "");
    const long = digits.length === 3 ? digits.replace(/./g, "$&$&") : digits;
    if (validity.valid) change({ brandColour: long === "" ? null : `#${long}` });
  };
  return (
    <div class="site-row">
      <label>
        <span>{words.colour}</span>
        <input pattern={COLOUR_PATTERN} value={typed} onInput={onInput} />
      </label>
      <input
        type="color"
        aria-label={words.picker}
        value={draft.brandColour ?? STANDARD_COLOUR}
        onInput={onInput}
      />
    </div>
  );
}

/** Both schemes side by side, since the admin's own device shows only one. */
function Samples({ draft }: { draft: Draft }) {
  const format = ODDS_FORMATS.find((known) => known === draft.oddsFormat) ?? "decimal";
  const labels = isPointsOnly.value
    ? ["1", "X", "2"]
    : [2.5, 3.4, 2.8].map((odds) => formatOdds(odds, format));
  return (
    <div
      class="brand-samples"
      role="img"
      aria-label={words.samples}
      style={ownerStyle(draft.brandColour ?? STANDARD_COLOUR)}
    >
      {["light", "dark"].map((scheme) => (
        <div key={scheme} class={scheme}>
          <b class="cut">{draft.logo === null ? draft.name : <img src={draft.logo} alt="" />}</b>
          <p>
            {labels.map((label) => (
              <span key={label}>{label}</span>
            ))}
          </p>
        </div>
      ))}
    </div>
  );
}

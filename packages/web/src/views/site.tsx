import type { Answer, Site } from "@quorumbook/client";
import { reloadWhenUp } from "../api/reload.ts";
import { commands } from "../client.ts";
import { formText } from "../input/form-text.ts";
import { BusyButton } from "../parts/controls/busy-button.tsx";
import { Checkbox, Field } from "../parts/controls/field.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { useSubmit } from "../parts/controls/use-submit.ts";
import { Screen } from "../parts/staff/panel.tsx";
import { Pending, Trouble } from "../parts/staff/trouble.tsx";
import { owner } from "../strings/owner.ts";
import { strings } from "../strings/staff.ts";

const words = owner.site;
const LOGO_BYTES_MAX = 100 * 1024;

/** The owner's name, logo, colour, texts and links. */
export function SitePage() {
  const { value: site, problem } = useAnswer(() => commands.doors.site(), []);
  // Title, manifest and colours are set when the page loads.
  const { isBusy, trouble, onSubmit } = useSubmit(save, () => void reloadWhenUp());
  if (!site) return <Pending problem={problem} />;
  const long = (name: "notice" | "verificationText" | "payText" | "termsUrl" | "helpUrl") => (
    <label>
      <span>{words[name]}</span>
      {name.endsWith("Url") ? (
        <input name={name} type="url" maxLength={500} defaultValue={site[name] ?? ""} />
      ) : (
        <textarea name={name} rows={2} maxLength={1000} defaultValue={site[name] ?? ""} />
      )}
    </label>
  );
  return (
    <Screen title={words.title}>
      <form class="panel form" onSubmit={onSubmit}>
        <Field name="name" label={words.name} initial={site.name} required />
        <label>
          <span>{words.logo}</span>
          <input name="logo" type="file" accept="image/png,image/webp" />
        </label>
        {site.logo !== null && <Checkbox name="noLogo" label={words.removeLogo} initial={false} />}
        <Field name="colour" label={words.colour} initial={site.colour ?? ""} hint={words.colourHint} />
        {long("notice")}
        {long("verificationText")}
        {long("payText")}
        {long("helpUrl")}
        {long("termsUrl")}
        <Field
          name="ageMin"
          label={words.ageMin}
          initial={String(site.ageMin ?? "")}
          hint={words.acceptHint}
          inputMode="numeric"
        />
        <Checkbox name="showNames" label={words.showNames} initial={site.showNames} />
        <Trouble of={trouble} />
        <BusyButton type="submit" class="button primary" isBusy={isBusy}>
          {strings.save}
        </BusyButton>
      </form>
    </Screen>
  );
}

async function save(form: FormData): Promise<Answer<Site> | string> {
  const text = (name: string) => formText(form, name).trim() || null;
  const file = form.get("logo");
  const bytes = file instanceof File ? new Uint8Array(await file.arrayBuffer()) : [];
  if (bytes.length > LOGO_BYTES_MAX) return words.logoTooLarge;
  const age = text("ageMin");
  return await commands.doors.changeSite({
    name: formText(form, "name"),
    colour: text("colour")?.replace(/^#?/, "#") ?? null,
    notice: text("notice"),
    verificationText: text("verificationText"),
    payText: text("payText"),
    termsUrl: text("termsUrl"),
    helpUrl: text("helpUrl"),
    // JSON would send NaN as null, which removes the age. The server refuses 0.
    ageMin: age === null ? null : Number(age) || 0,
    showNames: form.has("showNames"),
    ...(form.has("noLogo") && { logo: null }),
    ...(bytes.length > 0 && { logo: btoa(Array.from(bytes, (byte) => String.fromCodePoint(byte)).join("")) }),
  });
}

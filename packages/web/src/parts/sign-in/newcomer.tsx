// What a new user enters, whether they have a password or come from the OpenID provider.
import type { Site } from "@quorumbook/client";
import { formText } from "../../input/form-text.ts";
import { doors } from "../../strings/doors.ts";
import { strings } from "../../strings/strings.ts";
import { Field } from "../controls/field.tsx";

export function NameField({ isNew, trouble }: { isNew: boolean; trouble?: string | undefined }) {
  return (
    <>
      <label>
        <span>{strings.login.username}</span>
        <input
          name="username"
          autocomplete="username"
          autocapitalize="none"
          spellcheck={false}
          required
          minLength={3}
          maxLength={32}
          aria-describedby={isNew ? "username-hint" : undefined}
          aria-invalid={trouble ? true : undefined}
        />
      </label>
      {trouble && (
        <p class="trouble" role="alert">
          {trouble}
        </p>
      )}
      {isNew && (
        <p class="hint" id="username-hint">
          {strings.login.usernameHint}
        </p>
      )}
    </>
  );
}

export function ShownNameField({ initial }: { initial?: string }) {
  return <Field name="shownName" label={doors.shownName} hint={doors.shownNameHint} initial={initial} />;
}

/** The invitation's code, unless a link brought one, and the site's terms. */
export function Conditions({ site, asksCode }: { site: Site; asksCode: boolean }) {
  const { registration, ageMin, termsUrl } = site;
  return (
    <>
      {registration === "invited" && asksCode && (
        <Field name="invitation" label={doors.invitation} hint={doors.invitationHint} required />
      )}
      {(ageMin !== null || termsUrl !== null) && (
        <label class="tick">
          <input type="checkbox" name="accepted" required />
          <span>
            {ageMin !== null && `${doors.ofAge(ageMin)} `}
            {termsUrl !== null && (
              <a href={termsUrl} target="_blank" rel="noreferrer">
                {doors.acceptTerms}
              </a>
            )}
          </span>
        </label>
      )}
    </>
  );
}

/** What {@link Conditions} adds to a request. */
export function conditionsOf(form: FormData, brought?: string): { invitation?: string; accepted?: true } {
  const invitation = formText(form, "invitation").trim() || brought;
  return { ...(invitation && { invitation }), ...(form.has("accepted") && { accepted: true }) };
}

/** A link keeps its secret in the fragment, which a browser sends to no server. */
export function fromFragment(name: string): string | undefined {
  return new URLSearchParams(location.hash.slice(1)).get(name) ?? undefined;
}

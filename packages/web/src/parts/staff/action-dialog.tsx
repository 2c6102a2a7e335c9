import type { RouteName } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formText } from "../../input/form-text.ts";
import { strings } from "../../strings/staff.ts";
import { Dialog } from "../controls/dialog.tsx";
import { DialogButton } from "../controls/dialog-button.tsx";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { Field } from "../controls/field.tsx";
import { type Sent, useSubmit } from "../controls/use-submit.ts";
import { type Draft, DraftSummary } from "./summary.tsx";
import { Trouble } from "./trouble.tsx";
import { announceFiled, isFiled, useNeedsApproval } from "./requests.ts";
import { inbox } from "../../strings/inbox.ts";
import { PendingName } from "../controls/pending-name.ts";

/** What the admin has entered. */
export interface ActionInput {
  readonly form: FormData;
  readonly reason: string;
  /** The reason that customers read, as a field of a request. */
  readonly shown: { readonly publicReason?: string };
  /** The admin accepts that the house may lose more than the margin. */
  readonly force: boolean;
}

export interface ActionProps<Value> {
  readonly title: string;
  /** The text of the button that does it. */
  readonly action: string;
  /** The route that it calls. If that always needs a second admin, the button asks for approval instead. */
  readonly route?: RouteName | undefined;
  /** The request that this input makes, or null while it is incomplete. The dialog shows its summary if it needs approval. */
  readonly draft?: (form: FormData) => Draft | null;
  /** It shows the summary to a sole admin too. */
  readonly isAlwaysSummarised?: boolean;
  readonly hint?: string | undefined;
  /** Required unless stated. */
  readonly reason?: "required" | "optional" | "none";
  readonly isDangerous?: boolean;
  /** The action changes bets, so the dialog also asks what their owners are told. */
  readonly isPublic?: boolean;
  readonly isWide?: boolean;
  readonly disabled?: boolean;
  readonly send: (entered: ActionInput) => Sent<Value>;
  readonly onDone: (value: Value, index: number) => void;
  /** Gets the form before anybody has touched it. */
  readonly onOpen?: (form: FormData) => void;
  readonly onInput?: (form: FormData) => void;
  readonly children?: ComponentChildren;
}

/**
 * Asks before an admin's action, and sends it. If it would exceed a game's margin, the dialog asks a second time. If it
 * needs a second admin, the dialog closes without `onDone`.
 */
export function ActionDialog<Value>(props: ActionProps<Value> & { onClose: () => void }) {
  const { reason = "required", onClose } = props;
  const [force, setForce] = useState(false);
  const needsApproval = useNeedsApproval(props.route);
  const element = useRef<HTMLFormElement>(null);
  const [entered, setEntered] = useState<FormData>();
  useLayoutEffect(() => {
    const form = new FormData(element.current ?? undefined);
    props.onOpen?.(form);
    setEntered(form);
  }, []);
  const { isBusy, trouble, onSubmit, clearTrouble } = useSubmit(
    async (form) => {
      const publicReason = formText(form, "publicReason").trim();
      const shown = publicReason === "" ? {} : { publicReason };
      const answer = await props.send({ form, force, shown, reason: formText(form, "reason").trim() });
      if (typeof answer === "string" || answer.ok || !isFiled(answer.problem)) return answer;
      await announceFiled();
      onClose();
      return answer;
    },
    (value, index) => {
      onClose();
      props.onDone(value, index);
    },
  );
  const mustForce = force || (typeof trouble === "object" && trouble?.code === "margin_exceeded");
  const onInput = (event: Event): void => {
    const { name, checked } = event.target as HTMLInputElement;
    // A refusal and its override hold only for the input that they were about.
    setForce(name === "force" && checked);
    if (name !== "force") clearTrouble();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    setEntered(form);
    props.onInput?.(form);
  };
  return (
    <Dialog title={props.title} onClose={onClose}>
      <form
        ref={element}
        class={props.isWide ? "form action roomy" : "form action"}
        onSubmit={onSubmit}
        onInput={onInput}
      >
        {props.hint && <p class="quiet">{props.hint}</p>}
        <PendingName.Provider value="">{props.children}</PendingName.Provider>
        {props.route && props.draft && entered && (needsApproval || props.isAlwaysSummarised) && (
          <DraftSummary route={props.route} draft={props.draft(entered)} />
        )}
        <div class="stack action-foot">
          {reason !== "none" && (
            <Field name="reason" label={strings.reason} required={reason === "required"} />
          )}
          {props.isPublic && (
            <Field
              name="publicReason"
              label={strings.admin.publicReason}
              hint={strings.admin.publicReasonHint}
            />
          )}
          <Trouble of={trouble} />
          {mustForce && (
            <label class="choice">
              <input type="checkbox" name="force" />
              <span>{strings.admin.force}</span>
            </label>
          )}
          <DialogButtons
            kind={props.isDangerous ? "danger" : "primary"}
            action={needsApproval ? inbox.requestApproval : props.action}
            isBusy={isBusy}
            disabled={props.disabled === true || (mustForce && !force)}
            onClose={onClose}
          />
        </div>
      </form>
    </Dialog>
  );
}

/** A button that opens an `ActionDialog`. @param text of the button; the dialog's title unless stated */
export function ActionButton<Value>({
  text,
  isMain,
  ...props
}: ActionProps<Value> & { text?: string; isMain?: boolean }) {
  return (
    <DialogButton
      text={text ?? props.title}
      kind={isMain ? "primary" : undefined}
      dialog={(close) => <ActionDialog {...props} onClose={close} />}
    />
  );
}

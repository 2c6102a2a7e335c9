// The dialog of every form that changes stored settings. browser/side-by-side.test.ts opens each of them twice.
import type { Seen } from "@quorumbook/server-kit/text";
import { useRef, useState } from "preact/hooks";
import { type Edit, editOf, savedMeanwhile, seenIn } from "../../input/edit.ts";
import { strings } from "../../strings/staff.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import type { Sent } from "../controls/use-submit.ts";
import { ActionDialog, type ActionInput, type ActionProps } from "./action-dialog.tsx";
import { ANY_REASON } from "./summary.tsx";

export interface EditProps<Fields extends object, Value>
  extends Omit<ActionProps<Value>, "send" | "draft" | "action"> {
  readonly action?: string;
  /** The stored values, in the shape of the request. */
  readonly shown: object;
  /** Returns all fields of the form, or a text that says what is wrong with it. */
  readonly read: (form: FormData) => Fields | string;
  readonly save: (edit: Edit<Fields>, entered: ActionInput) => Sent<Value>;
}

/** The fields stay as they were when it opened, while the screen behind it follows the book. */
export function EditDialog<Fields extends object, Value>(
  props: EditProps<Fields, Value> & { onClose: () => void },
) {
  const [{ shown, read, children }] = useState(props);
  const untouched = useRef<object>(shown);
  const [told, setTold] = useState<Seen>({});
  const editIn = (form: FormData): Edit<Fields> | string => {
    const fields = read(form);
    if (typeof fields === "string") return fields;
    return editOf(untouched.current, fields, seenIn(shown, told)) ?? strings.nothingChanged;
  };
  return (
    <ActionDialog
      action={strings.save}
      {...props}
      onOpen={(form) => {
        const fields = read(form);
        if (typeof fields !== "string") untouched.current = fields;
      }}
      draft={(form) => {
        const edit = editIn(form);
        return typeof edit === "string" ? null : { body: { ...edit, reason: ANY_REASON } };
      }}
      send={async (entered) => {
        const edit = editIn(entered.form);
        const answer = typeof edit === "string" ? edit : await props.save(edit, entered);
        if (typeof answer !== "string" && !answer.ok) setTold({ ...told, ...savedMeanwhile(answer.problem) });
        return answer;
      }}
    >
      {children}
    </ActionDialog>
  );
}

/** A button that opens an `EditDialog`. @param text of the button; the dialog's title unless stated */
export function EditButton<Fields extends object, Value>({
  text,
  ...props
}: EditProps<Fields, Value> & { text?: string }) {
  return (
    <DialogButton text={text ?? props.title} dialog={(close) => <EditDialog {...props} onClose={close} />} />
  );
}

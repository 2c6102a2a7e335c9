import type { ComponentChildren } from "preact";
import { Dialog } from "../controls/dialog.tsx";
import { DialogButton } from "../controls/dialog-button.tsx";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { type Sent, useSubmit } from "../controls/use-submit.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";

interface StepProps<Value> {
  readonly action: string;
  readonly title?: string;
  readonly send: (form: FormData) => Sent<Value>;
  readonly onDone: (value: Value) => void;
  readonly children: ComponentChildren;
}

/** A button whose dialog changes how the user gets in. */
export function Step<Value>(props: StepProps<Value>) {
  return <DialogButton text={props.action} dialog={(close) => <StepDialog {...props} onClose={close} />} />;
}

function StepDialog<Value>({
  action,
  title = action,
  send,
  onDone,
  onClose,
  children,
}: StepProps<Value> & { onClose: () => void }) {
  const { isBusy, trouble, onSubmit } = useSubmit(send, (value) => {
    onClose();
    onDone(value);
  });
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="form" onSubmit={onSubmit}>
        {children}
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
        <DialogButtons kind="primary" action={action} isBusy={isBusy} onClose={onClose} />
      </form>
    </Dialog>
  );
}

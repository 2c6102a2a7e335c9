import { commands, notices, session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { router } from "../../page/routing.ts";
import { strings } from "../../strings/strings.ts";
import { doors } from "../../strings/doors.ts";
import { PasswordField } from "./password-field.tsx";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { DoorForm, DoorScreen } from "./door-form.tsx";
import { fromFragment } from "./newcomer.tsx";
import { doorProblemText } from "./problem-text.ts";

/** The page of a reset link. Members see only their display name elsewhere, so it reminds them of their username. */
export function Reset() {
  const token = fromFragment("token") ?? "";
  const { value: owner, problem } = useAnswer(() => commands.doors.checkReset(token), [token], ONCE);
  const send = async (form: FormData) => {
    const password = formText(form, "password");
    const answer = await commands.doors.reset(token, password);
    if (answer.ok) await signIn(owner?.username, password);
    return answer;
  };
  return (
    <DoorScreen title={doors.newPassword}>
      {problem?.code === "link_invalid" ? (
        <p class="trouble" role="alert">
          {doorProblemText(problem)}
        </p>
      ) : owner || problem ? (
        <DoorForm action={doors.goOn} send={send}>
          {owner && (
            <label>
              <span>{strings.login.username}</span>
              <input name="username" autocomplete="username" value={owner.username} readOnly />
            </label>
          )}
          <PasswordField name="password" label={strings.account.newPassword} isNew />
        </DoorForm>
      ) : (
        <p class="quiet">{strings.loading}</p>
      )}
    </DoorScreen>
  );
}

/** This is an ordinary login. If it needs more, such as a second factor, the sign-in page takes over. */
async function signIn(username: string | undefined, password: string): Promise<void> {
  // Somebody else may be signed in here.
  if (session.user.peek()) await session.logout();
  const isSignedIn = username !== undefined && (await session.login(username, password)) === null;
  notices.show("good", isSignedIn ? doors.signedInAs(username) : doors.passwordSet);
  router.go(isSignedIn ? "/" : "/login", { replace: true });
}

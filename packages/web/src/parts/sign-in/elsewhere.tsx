// The page that the OpenID provider's answer leads to. It asks only for what the server misses.
import type { Problem, Site } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { router } from "../../page/routing.ts";
import { doors } from "../../strings/doors.ts";
import { strings } from "../../strings/strings.ts";
import { SecondStep } from "./second-step.tsx";
import { DoorForm, DoorScreen } from "./door-form.tsx";
import { Conditions, conditionsOf, NameField } from "./newcomer.tsx";
import { doorProblemText } from "./problem-text.ts";
import { whatOthersSee } from "./what-others-see.ts";

const ANSWERABLE = ["username_taken", "invalid_request", "invitation_required"];

async function finish(answers: object): Promise<Problem | null> {
  const problem = await session.finishElsewhere(answers);
  if (problem === null) router.go("/", { replace: true });
  return problem;
}

export function Elsewhere({ site }: { site: Site }) {
  const [first, setFirst] = useState<Problem | null>(null);
  // A newcomer must read first that their name is shown. The empty name makes the server ask, and a known user pass.
  useEffect(() => void finish(site.showNames ? { username: "" } : {}).then(setFirst), []);
  if (first === null) return <p class="quiet">{strings.loading}</p>;
  if (first.code === "second_factor_required") {
    const login = {
      challenge: first.facts["passkey"],
      send: (secondFactor: object) => finish({ secondFactor }),
    };
    return <SecondStep login={login} onClose={() => router.go("/login", { replace: true })} />;
  }
  if (!ANSWERABLE.includes(first.code)) {
    return (
      <DoorScreen title={strings.login.title}>
        <p class="trouble" role="alert">
          {first.code === "link_invalid" ? doors.oidc_failed : doorProblemText(first)}
        </p>
        <a href="/login">{doors.goOn}</a>
      </DoorScreen>
    );
  }
  const send = async (form: FormData) =>
    doorProblemText(await finish({ username: formText(form, "username").trim(), ...conditionsOf(form) }));
  return (
    <DoorScreen title={strings.login.registerTitle}>
      <DoorForm action={strings.login.register} send={send}>
        <p hidden={whatOthersSee(site.showNames) === ""}>{whatOthersSee(site.showNames)}</p>
        <NameField isNew />
        <Conditions site={site} asksCode={first.code === "invitation_required"} />
      </DoorForm>
    </DoorScreen>
  );
}

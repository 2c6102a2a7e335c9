// Asks the browser for a passkey. Each function returns the device's answer, or a sentence that says why there is none.
import {
  browserSupportsWebAuthn,
  type PublicKeyCredentialCreationOptionsJSON,
  type PublicKeyCredentialRequestOptionsJSON,
  startAuthentication,
  startRegistration,
} from "@simplewebauthn/browser";
import { security } from "../../strings/security.ts";

export function createPasskey(options: unknown): Promise<object | string> {
  return startRegistration({ optionsJSON: options as PublicKeyCredentialCreationOptionsJSON }).catch(explain);
}

export function signWithPasskey(options: unknown): Promise<object | string> {
  return startAuthentication({ optionsJSON: options as PublicKeyCredentialRequestOptionsJSON }).catch(
    explain,
  );
}

function explain(error: unknown): string {
  const name = error instanceof Error ? error.name : "";
  if (!browserSupportsWebAuthn() || name === "SecurityError") return security.passkeys.unsupported;
  return name === "InvalidStateError" ? security.passkeys.duplicate : security.passkeys.cancelled;
}

export const en = {
  secondStep: {
    title: "Two-step verification",
    usePasskey: "Use my passkey",
    code: "Recovery code",
    codeHint: "Use a recovery code if you do not have your passkey. Each code works once.",
    useCode: "Use this code",
    wrongCode: "This recovery code is incorrect or has already been used.",
    wrongPasskey: "The passkey was not accepted. Try again.",
  },
  sessions: {
    title: "Active sessions",
    device: "Device",
    address: "IP address",
    started: "Signed in",
    used: "Last used",
    thisOne: "This device",
    end: "End session",
    ended: (device: string) => `The session on ${device} has ended.`,
  },
  lacks: {
    title: "Add your passkey",
    none: "Your role requires a passkey. Add one to access the desk.",
    unused: "Your role requires a passkey. Sign out, then sign in again with your passkey.",
    wrongAddress:
      "Passkeys do not work at this address. Use HTTPS with a domain name, or localhost on the server itself.",
    toLocalhost: "Sign in at localhost",
    toDesk: "Continue to the console",
  },
  passkeys: {
    title: "Passkeys",
    intro:
      "Once you add a passkey, you will need your phone, laptop or security key as well as your password to sign in.",
    required: "Your role needs a passkey. Without one, you have no more rights than any other user.",
    name: "Passkey name",
    nameExample: "My phone",
    added: "Added",
    password: "Your password",
    add: "Add a passkey",
    remove: "Remove",
    removeTitle: (name: string) => `Remove the passkey “${name}”?`,
    removeHint:
      "If this is your last passkey, your recovery codes will stop working and you will sign in with just your password.",
    renew: "New recovery codes",
    codesLeft: (count: number) => `Recovery codes left: ${count}.`,
    codesHint:
      "Keep these recovery codes somewhere safe. Each can be used once instead of your passkey. They will not be shown again.",
    save: "Download codes",
    unsupported:
      "Passkeys require an up-to-date browser and either HTTPS or localhost. They do not work if you open the site by its IP address.",
    duplicate: "This device already has a passkey for your account.",
    cancelled: "Your device did not provide a passkey. Try again.",
  },
};

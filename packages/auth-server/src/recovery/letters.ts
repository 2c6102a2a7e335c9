// The texts of mails. They are plain text, so a site's name is never read as markup.

export function confirmationLetter(siteName: string, username: string, url: string) {
  return {
    subject: `Confirm your address for ${siteName}`,
    text: `The account ${username} at ${siteName} wants to use this address for a forgotten password.

If that is your account, open this link within a day:

${url}

If it is not, ignore this mail.
`,
  };
}

/** Several accounts may have one address, as in a family. */
export function resetLetter(siteName: string, links: readonly { username: string; url: string }[]) {
  const lines = links.map(({ username, url }) => `For the account ${username}:\n${url}`);
  return {
    subject: `A new password for ${siteName}`,
    text: `Somebody asked for a new password at ${siteName}. Open the link within an hour to choose one. It works once.

${lines.join("\n\n")}

If you did not ask, ignore this mail. Your password stays as it is.
`,
  };
}

// A trial restore runs with the real system's settings. These would reach that system, its services or its customers.
const LEFT_OUT = [
  "QUORUMBOOK_BACKUP_URL",
  "DATABASE_URL",
  "QUORUMBOOK_LOG",
  "QUORUMBOOK_DOMAIN",
  "QUORUMBOOK_BIND",
  "QUORUMBOOK_ORIGIN",
  "QUORUMBOOK_FEEDS",
  "QUORUMBOOK_PAY_URL",
  "QUORUMBOOK_SMTP_URL",
];

type Environment = Readonly<Record<string, string | undefined>>;

export function asTrial(env: Environment): Environment {
  const kept = Object.entries(env).filter(([name]) => !LEFT_OUT.includes(name));
  // Windows spells it `Path`, and a copy of the environment tells the two apart.
  return { ...Object.fromEntries(kept), PATH: env["PATH"], QUORUMBOOK_TRIAL: "1" };
}

export const TRIAL_WORDS =
  "this is a trial: it has no backup, domain or feeds, its accounts are in its folder, and it pays and sends nothing";

// What the check says about the settings of the machines, from their reports in the book.
import type { ClusterRecord } from "@quorumbook/betting-core";
import { type ClusterRecords, type Item, type MemberReport, itemOf, recordIn } from "@quorumbook/server-kit";

type Report = MemberReport & { readonly id: string };

export function judgeRecords(records: readonly ClusterRecord[], clusterId: string): Item[] {
  const own = records.filter(({ cluster }) => cluster === clusterId);
  return [...judgeSettings(records, clusterId), ...(recordIn(own, "store")?.left ?? []).map(judgeMove)];
}

function judgeMove({ address }: { readonly address: string }): Item {
  const text = `The backup has left ${address}, but the note of that move could not be written there. A restore from there would start a second book.`;
  const remedy =
    "The book keeps trying. If that storage is lost or deleted, run quorumbook accept-store on a server.";
  return itemOf("move-unnoted", text, remedy, address);
}

function judgeSettings(records: readonly ClusterRecord[], clusterId: string): Item[] {
  const values = recordIn(records, "values");
  const lost =
    recordIn(records, "store")?.lostSettings ??
    recordIn(records, "upgrade")?.lostSettings ??
    recordIn(records, "stop")?.lostSettings;
  if (values === undefined) return judgeRestore(lost ?? []);
  if (records.some(({ cluster }) => cluster !== clusterId)) return judgeRestore(values.settings);
  const reports = Object.keys(values.keys).flatMap((id) => {
    const report = recordIn(records, `member/${id}`);
    return report === undefined ? [] : [{ ...report, id }];
  });
  // The others are down, or await their turn.
  const current = reports.filter(({ taken }) => taken === values.revision);
  return [
    ...reports.flatMap(judgeFailure),
    ...judgeDifferences(current),
    ...judgeLeaks(current.length > 0 ? current : reports, recordIn(records, "leaked") ?? {}),
  ];
}

function judgeRestore(names: readonly string[]): Item[] {
  if (names.length === 0) return [];
  const text = `Before its restore, the cluster held ${names.join(", ")}. Now this machine's own values apply.`;
  return [
    itemOf("settings-lost", text, `Set them again on a server: quorumbook settings set ${names.join(" ")}`),
  ];
}

function judgeFailure({ id, failure }: Report): Item[] {
  if (failure === undefined) return [];
  const text = `The last change of the cluster's settings has failed on ${id}: ${failure.reason}`;
  const remedy = "The machine keeps trying. Remove the cause and repeat the command, or set another value.";
  return [itemOf("setting-fails", text, remedy, id)];
}

function judgeDifferences(reports: readonly Report[]): Item[] {
  const names = new Set(reports.flatMap(({ settings = {} }) => Object.keys(settings)));
  return [...names].flatMap((name) => {
    const groups = [...Map.groupBy(reports, ({ settings }) => settings?.[name])];
    if (groups.length === 1) return [];
    const sides = groups
      .toSorted(([a], [b]) => Number(a === undefined) - Number(b === undefined))
      .map(([digest, members], at) => {
        const value = digest === undefined ? "none" : at === 0 ? "one value" : "another";
        return `${value} on ${members.map(({ id }) => id).join(" and ")}`;
      });
    const remedy = `Give all machines the same value: quorumbook settings set ${name}`;
    return [itemOf("setting-differs", `${name} has ${sides.join(", and ")}.`, remedy, name)];
  });
}

/** The operator chooses these passwords. All others come from a provider. */
const LEAK_REMEDIES: Readonly<Record<string, string>> = {
  QUORUMBOOK_JOIN_SECRET:
    "No machine can join with it any more. Run quorumbook settings set QUORUMBOOK_JOIN_SECRET, and put the new one into the containers' environment too.",
  DATABASE_URL:
    "Create a second user in the database, with the same rights and a new password. Run quorumbook settings set DATABASE_URL, and give it the address with that user on standard input. Then drop the old user. quorumbook settings shows the present address.",
};

function judgeLeaks(reports: readonly Report[], leaked: ClusterRecords["leaked"]): Item[] {
  return Object.entries(leaked).flatMap(([name, leaks]) => {
    const leak = leaks.find(({ digest }) => reports.some(({ passwords }) => passwords?.[name] === digest));
    if (leak === undefined) return [];
    const text = `The removed machine ${leak.knownTo} knows the password in ${name}, which is still in use.`;
    const remedy =
      LEAK_REMEDIES[name] ??
      `Get a new one from its provider, run quorumbook settings set ${name}, and then revoke the old one.`;
    return [itemOf("password-known", text, remedy, name)];
  });
}

import type { Competition, Sport, Team } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { readPages } from "../api/read-pages.ts";
import { commands } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { Choice, Field } from "../parts/controls/field.tsx";
import { Table } from "../parts/controls/table.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { Crest } from "../parts/graphics/crest.tsx";
import { ActionButton } from "../parts/staff/action-dialog.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Panel, Screen } from "../parts/staff/panel.tsx";
import { Pending, Trouble } from "../parts/staff/trouble.tsx";
import { strings as bettors } from "../strings/first-load.ts";
import { strings } from "../strings/staff.ts";
import { teams as words } from "../strings/teams.ts";
import { EditButton } from "../parts/staff/edit-dialog.tsx";

interface Editing {
  readonly competitions: readonly Competition[];
  readonly onDone: () => void;
}

/** Teams and competitions arise from imports. Here the desk joins them, parts them, and says how they are shown. */
export function TeamsPage() {
  const [q, setQuery] = useState("");
  const [changes, setChanges] = useState(0);
  const { value, problem } = useAnswer(
    () =>
      readPages((cursor) =>
        commands.call("GET /api/competitions", { query: { limit: 200, ...(cursor && { cursor }) } }),
      ),
    [changes],
  );
  const editing = { competitions: value?.items ?? [], onDone: () => setChanges(changes + 1) };
  const found = editing.competitions.filter(({ name, aliases = [] }) =>
    [name, ...aliases].join(" ").toLowerCase().includes(q.toLowerCase()),
  );
  const aliases = {
    name: words.aliases,
    kind: "wide",
    cell: (one: Competition) => one.aliases?.join(", "),
  } as const;
  return (
    <Screen title={words.title} tools={<NameCompetition {...editing} />}>
      <div class="panel stack">
        <div class="desk-tools">
          <input
            type="search"
            aria-label={words.search}
            placeholder={words.search}
            maxLength={200}
            onInput={(event) => setQuery(event.currentTarget.value.trim())}
          />
        </div>
        <PagedTable<Team>
          testId="teams"
          read={(cursor) =>
            commands.call("GET /api/teams", { query: { ...(q && { q }), ...(cursor && { cursor }) } })
          }
          inputs={[q, changes]}
          empty={words.noTeams}
          keyOf={({ id }) => id}
          columns={[
            { name: words.team, kind: "title", cell: (team) => <TeamName team={team} {...editing} /> },
            { name: words.shortName, kind: "wide", cell: ({ shortName }) => shortName },
            aliases,
            {
              name: words.actions,
              kind: "actions",
              cell: (team) => <TeamActions team={team} {...editing} />,
            },
          ]}
        />
      </div>
      <Panel title={words.competitions}>
        {value ? <Trouble of={problem} /> : <Pending problem={problem} />}
        {found.length === 0 ? (
          value && <p class="quiet">{words.noCompetitions}</p>
        ) : (
          <Table
            testId="competitions"
            rows={found}
            keyOf={({ id }) => id}
            columns={[{ name: words.competition, kind: "title", cell: titleOf }, aliases]}
          />
        )}
      </Panel>
    </Screen>
  );
}

function TeamName({ team, competitions }: { team: Team } & Editing) {
  const only = competitions.find(({ id }) => id === team.onlyIn);
  const notes = [bettors.day.sports[team.sport], team.group, only && words.onlyIn(only.name)];
  return (
    <>
      <Crest {...team} /> {team.name} <small class="match-note">{notes.filter(Boolean).join(" · ")}</small>
    </>
  );
}

function TeamActions({ team, competitions, onDone }: { team: Team } & Editing) {
  const { name, aliases = [] } = team;
  const params = { id: team.id };
  const parts = [
    ...aliases.map((alias) => ({ text: words.partName(alias), body: { name: alias } })),
    ...competitions
      .filter(({ sport }) => sport === team.sport)
      .map(({ id, name: title }) => ({ text: words.partIn(title), body: { competitionId: id } })),
  ];
  return (
    <div class="button-row">
      <EditButton
        text={words.describe}
        title={words.describeTitle(name)}
        reason="none"
        shown={team}
        read={(form) => ({
          shortName: formText(form, "shortName").trim(),
          colours: formText(form, "colours").match(/[^\s,]+/g) ?? [],
        })}
        save={(body) => commands.call("PATCH /api/teams/:id", { params, body })}
        onDone={onDone}
      >
        <Field name="shortName" label={words.shortName} initial={team.shortName} required />
        <Field
          name="colours"
          label={words.colours}
          initial={team.colours?.join(" ")}
          hint={words.coloursHint}
        />
      </EditButton>
      <ActionButton
        text={words.join}
        title={words.joinTitle(name)}
        action={words.join}
        hint={words.joinHint}
        send={({ form, reason }) =>
          commands.call("POST /api/teams/:id/join", {
            params,
            body: { name: formText(form, "name").trim(), reason },
          })
        }
        onDone={onDone}
      >
        <Field name="name" label={words.otherName} required />
      </ActionButton>
      <ActionButton
        text={words.part}
        title={words.partTitle(name)}
        action={words.part}
        send={({ form, reason }) =>
          commands.call("POST /api/teams/:id/part", {
            params,
            body: { ...parts[Number(formText(form, "part"))]?.body, reason },
          })
        }
        onDone={onDone}
      >
        <Choice
          name="part"
          label={words.partWhat}
          choices={Object.fromEntries(parts.map(({ text }, at) => [at, text]))}
        />
      </ActionButton>
    </div>
  );
}

function NameCompetition({ competitions, onDone }: Editing) {
  const choices = Object.fromEntries(competitions.map((one) => [one.id, titleOf(one)]));
  return (
    <ActionButton
      title={words.name}
      isMain
      action={strings.save}
      hint={words.nameHint}
      send={({ form, reason }) => {
        const same = competitions.find(({ id }) => String(id) === formText(form, "sameAs"));
        const sport = same?.sport ?? (formText(form, "sport") as Sport);
        const body = { name: formText(form, "name").trim(), sport, ...(same && { sameAs: same.id }), reason };
        return commands.call("PUT /api/competitions", { body });
      }}
      onDone={onDone}
    >
      <Field name="name" label={words.otherName} required />
      <Choice name="sameAs" label={words.means} choices={{ 0: words.ownCompetition, ...choices }} />
      <Choice name="sport" label={words.sport} choices={bettors.day.sports} />
    </ActionButton>
  );
}

function titleOf({ name, sport }: Competition): string {
  return `${name} · ${bettors.day.sports[sport]}`;
}

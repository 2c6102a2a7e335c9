import { commands, rules } from "../../page/client.ts";
import { persons as words } from "../../strings/persons.ts";
import { Checkbox } from "../controls/field.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { CustomerLink, userName } from "../staff/links.tsx";
import { May } from "../staff/may.tsx";

interface Props {
  readonly userId: string;
  /** The book has linked these. */
  readonly accounts: readonly string[];
  readonly onDone: () => void;
}

interface Sharer {
  readonly userId: string;
  readonly by: keyof typeof words.shares;
}

/** The linked accounts, and then those that only share something with this one. */
export function OtherAccounts({
  userId: id,
  accounts,
  shared,
  onDone,
}: Props & { shared: readonly Sharer[] }) {
  const others = [...new Set([...accounts, ...shared.map(({ userId }) => userId)])];
  if (others.length === 0) return <p class="quiet">{words.noAccounts}</p>;
  return others.map((otherId) => {
    const by = shared.find(({ userId }) => userId === otherId)?.by;
    const isLinked = accounts.includes(otherId);
    return (
      <div key={otherId} class="spread wraps">
        <span>
          {isLinked ? words.linked : words.notLinked}: <CustomerLink userId={otherId} />{" "}
          {by && words.shares[by]}
        </span>
        {!isLinked && rules.value?.linkAccounts === true && (
          <May call="POST /api/admin/users/:id/link">
            <ActionButton
              text={words.link}
              title={words.linkAccounts}
              action={words.link}
              hint={words.linkHint}
              send={({ reason }) =>
                commands.call("POST /api/admin/users/:id/link", { params: { id }, body: { otherId, reason } })
              }
              onDone={onDone}
            />
          </May>
        )}
      </div>
    );
  });
}

export function PartButton({ userId: id, accounts, onDone }: Props) {
  return (
    <May call="POST /api/admin/users/:id/unlink">
      <ActionButton
        title={words.part}
        action={words.part}
        hint={words.partHint}
        isDangerous
        send={({ form, reason }) => {
          const together = accounts.filter((each) => form.has(`with-${each}`));
          return commands.call("POST /api/admin/users/:id/unlink", {
            params: { id },
            body: { together, reason },
          });
        }}
        onDone={onDone}
      >
        {accounts.length > 1 &&
          accounts.map((each) => (
            <Checkbox
              key={each}
              name={`with-${each}`}
              initial={false}
              label={words.together(userName(each))}
            />
          ))}
      </ActionButton>
    </May>
  );
}

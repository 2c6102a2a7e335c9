// A save that names what its author saw changes only that, and undoes no change of somebody else.
import type { Applied, BasedOn } from "@quorumbook/betting-core";
import { SINCE, useOfKey } from "@quorumbook/betting-core/internal";
import { changedMeanwhile, isGroup, type Seen, valueAt, withValue } from "@quorumbook/server-kit/text";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { alreadyDone } from "../../http/already-done.ts";
import type { Call } from "../../http/serve.ts";
import type { BookServices } from "../../services/book-services.ts";
import { nameOf, textOf } from "../approvals/changed-values.ts";
import type { Scene } from "../approvals/guarded.ts";
import { sceneOf } from "../approvals/scene-of.ts";

export interface Edit<Fields extends object> {
  /** The request's `ifUnchanged`. Without it, the request is taken as it is. */
  readonly seen: Seen | undefined;
  readonly wanted: Fields;
  /** What the book has, in the shape of `wanted`. */
  readonly current: object;
  /** The fields that the route needs, or would reset if they were left out. */
  readonly whole?: readonly string[];
}

/** Returns the request with the book's values wherever its author has changed nothing. */
export function merged<Fields extends object>({ seen, wanted, current, whole = [] }: Edit<Fields>): Fields {
  if (seen === undefined) return wanted;
  const groupOf = (path: string): string => path.split(".")[0]!;
  // Only the groups in the request change, because those decide whether it needs a second admin.
  const inner = Object.keys(seen).filter(
    (path) => path.includes(".") && isGroup(valueAt(wanted, groupOf(path))),
  );
  let fields = wanted;
  for (const name of [...whole, ...inner.map(groupOf)])
    if (!Object.hasOwn(seen, name)) fields = withValue(fields, name, valueAt(current, name) ?? undefined);
  for (const path of inner) fields = withValue(fields, path, valueAt(wanted, path));
  return fields;
}

/** @throws ProblemError `changed_meanwhile`, whose sentences have both values of each field */
export function refuseChanged({ seen = {}, wanted, current }: Edit<object>, scene: Scene): void {
  const unknown = Object.keys(seen).find(
    (path) => !Object.hasOwn({ ...current, ...wanted }, path.split(".")[0]!),
  );
  if (unknown !== undefined) throw invalidField(`/ifUnchanged/${unknown}`, "is not a field of this request");
  const fields = changedMeanwhile(seen, current, wanted);
  if (fields.length === 0) return;
  const sentences = fields.map(({ path, now }) => {
    const text = (value: unknown): string => textOf(scene, path.split(".").at(-1)!, value);
    return `${nameOf(path)} is now ${text(now)}, and this request has ${text(valueAt(wanted, path))}.`;
  });
  const detail = `Nothing was saved, because somebody else has made a change meanwhile. ${sentences.join(" ")}`;
  throw new ProblemError({ code: "changed_meanwhile", detail, facts: { fields } });
}

/** For a save that does not use `call.submit`. @throws ProblemError that makes `saveEdit` begin again */
export function throwIfOvertaken({ outcome }: Pick<Applied, "outcome">): void {
  const refusal = outcome.status === "rejected" ? outcome.rejection : undefined;
  if (refusal?.code === "invalid_request" && refusal.path === "basedOn")
    throw invalidField(OVERTAKEN, refusal.message);
}

const OVERTAKEN = "/basedOn";

function isOvertaken({ refusal }: ProblemError): boolean {
  const errors = refusal.facts?.["errors"];
  return Array.isArray(errors) && valueAt(errors[0], "path") === OVERTAKEN;
}

const lastSaves = new WeakMap<BookServices["gateway"], Promise<unknown>>();

/**
 * Compares, merges and saves. The book refuses the command if another edit has come between, and the save then begins
 * again, until its deadline. Saves take turns on a node, which makes that rare, and is all that protects a book of version 9.
 *
 * @param save must put `basis` into its command
 * @param editOf is called again once this node has applied all earlier writes
 * @throws ProblemError `changed_meanwhile`
 */
export function saveEdit<Fields extends object, Saved>(
  services: BookServices,
  call: Call,
  editOf: () => Edit<Fields>,
  save: (fields: Fields, basis: BasedOn) => Promise<Saved>,
): Promise<Saved> {
  const { archiveAccess, gateway, machine } = services;
  const compared = async (): Promise<Saved> => {
    await gateway.barrier(call.deadline);
    const basis = machine.book.version < SINCE.edits ? {} : { basedOn: machine.book.index };
    const edit = await archiveAccess.read(editOf);
    const isRetry = [call.asker, { ...call.asker, ...call.keyOfItem(0) }].some(
      (asker) => useOfKey(machine.book, asker)?.status === "accepted",
    );
    if (!isRetry) refuseChanged(edit, sceneOf(services, call));
    return await save(merged(edit), basis).catch((error: unknown) => {
      if (error instanceof ProblemError && isOvertaken(error)) return compared();
      // The retry was merged with newer values than its first attempt.
      const isOtherCommand = error instanceof ProblemError && error.refusal.code === "idempotency_conflict";
      throw isRetry && isOtherCommand ? alreadyDone(false) : error;
    });
  };
  if (valueAt(call.reply.request.body, "ifUnchanged") === undefined)
    return archiveAccess.read(editOf).then(({ wanted }) => save(wanted, {}));
  const saved = (lastSaves.get(gateway) ?? Promise.resolve()).then(compared, compared);
  lastSaves.set(gateway, saved);
  return saved;
}

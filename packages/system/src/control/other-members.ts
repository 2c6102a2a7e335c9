// A command acts only on its own machine. For a member elsewhere, it says where to go.
import { askYesOrNo, canAsk } from "../lib/ask.ts";
import { CommandError } from "../lib/command-error.ts";

interface OtherMember {
  readonly nodeId: string;
  readonly host: string;
}

/** @param peers maps the ids of the other machines' members to their `host:port` */
export function otherMember(
  peers: Readonly<Record<string, string>>,
  nodeId: string,
): OtherMember | undefined {
  const [, address] = Object.entries(peers).find(([id]) => id === nodeId) ?? [];
  return address === undefined ? undefined : { nodeId, host: address.replace(/:\d+$/, "") };
}

interface Request {
  /** The command without the member's id, such as `cluster kill`. */
  readonly command: string;
  readonly verb: string;
}

/**
 * The user has named another member. Returns only if that is also the name of a folder here, and they mean its node.
 * A script must name that node by its id.
 *
 * @param ownId the node in the folder of that name, if there is one
 * @throws CommandError that says where to go
 */
export async function confirmOwnNode(
  { nodeId, host }: OtherMember,
  ownId: string | undefined,
  { command, verb }: Request,
): Promise<void> {
  const way = `${nodeId} runs on the machine ${host}. In the book's folder there, run: quorumbook ${command} ${nodeId}`;
  if (ownId !== undefined && !canAsk())
    throw new CommandError(
      `nothing was done here, because ${way}\nFor this machine's own node, run: quorumbook ${command} ${ownId}`,
    );
  const question = `${nodeId} is the member on ${host}, but also the folder of this machine's ${ownId}. Do you want to ${verb} ${ownId}?`;
  if (ownId === undefined || !(await askYesOrNo(question)))
    throw new CommandError(`nothing was done here, because ${way}`);
}

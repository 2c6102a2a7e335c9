// One member of the real cluster. All its figures come from one report of its own.
import type { ClusterNode, NodeFigures } from "@quorumbook/client";
import type { Agreement } from "../../audit/agreement.ts";
import { COLUMNS } from "../../stores/log-columns.ts";
import { strings } from "../../strings/staff.ts";
import { formatCount, formatTenths } from "../../text/number.ts";
import { Fact } from "../controls/facts.tsx";
import { firstCommandIn, sentencesOf } from "../list/marked-text.ts";
import { Remedy } from "../list/remedy.tsx";
import { MemberActions } from "./member-actions.tsx";
import { lookOf } from "./node-look.ts";
import { ProcessActions, processOf } from "./process-actions.tsx";

interface NodeLaneProps {
  readonly node: ClusterNode;
  /** The last log index of each column. */
  readonly ends: readonly number[];
  /** The node that has told the page of this one. */
  readonly viewer: string | undefined;
  readonly isViewerLeader: boolean;
  readonly agreement: Agreement | null;
  readonly isOperator: boolean;
  /** NATS has no removals or transfers. */
  readonly isOnNats: boolean;
  /** Only for operators, like `remedy`. */
  readonly figures: NodeFigures | undefined;
  /** What the list advises while the node does not answer. */
  readonly remedy: string | undefined;
}

export function NodeLane(props: NodeLaneProps) {
  const { node, viewer, isOperator, remedy } = props;
  const process = processOf(node.nodeId);
  const { standing, word } = lookOf(node, process);
  const behind = node.lastIndex === null ? 0 : (props.ends.at(-1) ?? 0) - node.lastIndex;
  const isAway = standing === "down" || standing === "paused";
  return (
    <li class={`node node-lane ${standing}`} data-testid={`node-${node.nodeId}`}>
      <div class="lane-head">
        <h2>{node.nodeId}</h2>
        <span class={`badge standing ${standing}`}>{word}</span>
        {behind > 0 && <small>{strings.cluster.behind(behind)}</small>}
        {!node.reachable && <small>{strings.cluster.unreachable(viewer)}</small>}
      </div>
      <LogEnd node={node} ends={props.ends} isAway={isAway} />
      {!process && !node.reachable && remedy !== undefined && (
        <p class="node-remedy">
          <Remedy text={upToCommand(remedy)} />
        </p>
      )}
      {isOperator && (
        <div class="node-actions">
          {process && <ProcessActions node={process} />}
          {!props.isOnNats && (
            <MemberActions node={node} mayLead={standing === "follower" && node.role === "follower"} />
          )}
        </div>
      )}
      <Details {...props} />
    </li>
  );
}

/** The newest entries of its log. The details have the same as numbers. */
function LogEnd({ node, ends, isAway }: Pick<NodeLaneProps, "node" | "ends"> & { isAway: boolean }) {
  const stateOf = (index: number): string => {
    if (index > (node.lastIndex ?? 0)) return "missing";
    return index <= (node.appliedIndex ?? 0)
      ? "applied"
      : index <= (node.commitIndex ?? 0)
        ? "committed"
        : "stored";
  };
  return (
    <div class={isAway ? "log-end old" : "log-end"} style={{ "--columns": COLUMNS }} aria-hidden="true">
      {node.lastIndex !== null && ends.map((index) => <i key={index} data-entry={stateOf(index)} />)}
    </div>
  );
}

function Details({ node, isViewerLeader, figures, agreement }: NodeLaneProps) {
  const words = strings.cluster;
  const facts: [string, string][] = [
    [words.lastIndex, numberOf(node.lastIndex)],
    [words.commitIndex, numberOf(node.commitIndex)],
    [words.appliedIndex, numberOf(node.appliedIndex)],
    ...(figures ? figuresOf(figures) : []),
  ];
  // Only a leader measures how far the others are behind.
  if (isViewerLeader && node.lagMs !== null)
    facts.push([words.lag, words.milliseconds(formatCount(Math.round(node.lagMs)))]);
  return (
    <details>
      <summary class="quiet">{words.details}</summary>
      <dl class="facts">
        {facts.map(([name, value]) => (
          <Fact key={name} name={name} value={value} />
        ))}
        <div>
          <dt>{words.digest}</dt>
          <dd class={digestTone(node, agreement)} data-testid={`digest-${node.nodeId}`}>
            {node.digest && node.digest.index > 0
              ? `${node.digest.value.slice(0, 10)} ${words.digestAt(node.digest.index)}`
              : "–"}
          </dd>
        </div>
      </dl>
      <p class="hint">{node.reachable ? words.ownMoment : words.lastReport}</p>
    </details>
  );
}

function figuresOf(figures: NodeFigures): [string, string][] {
  const words = strings.cluster;
  const { commitMs, heardAgoMs } = figures;
  return [
    [words.heard, heardAgoMs === null ? "–" : words.ago(heardAgoMs)],
    [words.queue, numberOf(figures.queue)],
    [words.sockets, numberOf(figures.sockets)],
    [words.snapshotIndex, figures.snapshotIndex === 0 ? words.noSnapshot : numberOf(figures.snapshotIndex)],
    [
      words.commit,
      commitMs === null ? "–" : words.commitMs(formatTenths(commitMs.p50), formatTenths(commitMs.p99)),
    ],
    [words.version, figures.version ?? "–"],
  ];
}

/** Green if the other nodes have the same hash at that entry, red if not. */
function digestTone({ reachable, digest }: ClusterNode, agreement: Agreement | null): string {
  if (!reachable || digest === null || digest.index !== agreement?.index) return "";
  return agreement.same ? "gain" : "loss";
}

/** The first thing to try. The list below has the rest. */
function upToCommand(remedy: string): string {
  const sentences = sentencesOf(remedy);
  return sentences
    .slice(
      0,
      Math.max(
        0,
        sentences.findIndex((one) => firstCommandIn(one) !== undefined),
      ) + 1,
    )
    .join(" ");
}

function numberOf(value: number | null | undefined): string {
  return value == null ? "–" : formatCount(value);
}

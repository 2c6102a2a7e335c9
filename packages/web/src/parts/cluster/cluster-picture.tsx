// The real cluster, with a lane for each node. It is the view of one node: the one that serves this page.
import "../../styles/cluster-picture.css";
import type { Cluster } from "@quorumbook/client";
import { useMemo, useRef } from "preact/hooks";
import { agreementOf } from "../../audit/agreement.ts";
import { cluster, streamState } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { type LogColumns, nextColumns } from "../../stores/log-columns.ts";
import { type Item, silentNodeOf } from "../list/list-rows.ts";
import { NodeLane } from "./node-lane.tsx";
import { lookOf } from "./node-look.ts";
import { processOf } from "./process-actions.tsx";

/** @param items the list of what needs a person; undefined unless the reader is an operator */
export function ClusterPicture({
  known,
  items,
  nats,
}: {
  known: Cluster;
  nats: Cluster["stream"];
  items: readonly Item[] | undefined;
}) {
  const words = strings.cluster;
  const nodes = known.nodes.map((node) => ({
    node,
    name: node.nodeId,
    ...lookOf(node, processOf(node.nodeId)),
  }));
  const isAway = (place: number) => ["down", "paused"].includes(nodes[place - 1]?.standing ?? "");
  const voters = nodes.flatMap(({ node }, position) => (node.role === "learner" ? [] : [position + 1]));
  const spare = voters.filter((place) => !isAway(place)).length - Math.floor(voters.length / 2) - 1;
  const leader = nodes.find(({ standing }) => standing === "leader")?.name;
  const hasQuorum = nats === undefined ? spare >= 0 : nats.state === "available";
  const agreement = agreementOf(known.nodes);
  const stream = streamState.value;
  const viewer = known.nodeId ?? (stream.type === "live" ? stream.nodeId : undefined);
  // Without the stream these figures would be older than the time that the page states.
  const figures = items && stream.type === "live" ? cluster.figures.value?.nodes : undefined;
  const earlier = useRef<LogColumns | undefined>(undefined);
  const columns = useMemo(
    () => (earlier.current = nextColumns(earlier.current, known.nodes, cluster.asOf.peek())),
    [known],
  );
  return (
    <div class="cluster-picture">
      <div class="ring-ground">
        <p
          class={!hasQuorum || leader === undefined ? "ring-verdict bad" : "ring-verdict"}
          data-testid="verdict"
        >
          <strong>{leader === undefined ? `${words.noLeader}.` : words.leads(leader, known.term)}</strong>{" "}
          {nats ? natsVerdict(nats) : hasQuorum ? words.spare(spare) : words.noMajority}
        </p>
        <a href="/lab/" target="_blank" rel="noreferrer">
          {words.laboratory}
        </a>
      </div>
      <div class="lanes">
        <ul class="lanes">
          {known.nodes.map((node) => (
            <NodeLane
              key={node.nodeId}
              node={node}
              ends={columns.ends}
              viewer={viewer}
              isViewerLeader={viewer !== undefined && viewer === leader}
              agreement={agreement}
              isOperator={items !== undefined}
              isOnNats={nats !== undefined}
              figures={figures?.find(({ nodeId }) => nodeId === node.nodeId)}
              remedy={items?.find((item) => silentNodeOf(item) === node.nodeId)?.remedy}
            />
          ))}
        </ul>
        <ul class="entry-legend">
          <li>{words.logEnds(columns.ends.at(-1) ?? 0, columns.entriesEach)}</li>
          {(["stored", "committed", "applied", "missing"] as const).map((state) => (
            <li key={state}>
              <i data-entry={state} />
              {state}
            </li>
          ))}
          {agreement && (
            <li class={agreement.same ? "gain" : "loss"}>
              <span role={agreement.same ? undefined : "alert"}>
                {agreement.same
                  ? words.agree(agreement.index, agreement.compared, known.nodes.length)
                  : words.disagree(agreement.index)}
              </span>
            </li>
          )}
        </ul>
      </div>
    </div>
  );
}

function natsVerdict({ state, servers, spare }: NonNullable<Cluster["stream"]>): string {
  const words = strings.cluster.nats;
  if (state !== "available") return words[state];
  return words.available(servers.map((server) => `${server.name} (${server.state})`).join(", "), spare);
}

import "../styles/console.css";
import { useEffect } from "preact/hooks";
import type { Cluster, ClusterNode, NodeFigures } from "@quorumbook/client";
import { cluster, commands, notices, streamState, watching } from "../client.ts";
import { type Agreement, agreementOf } from "../audit/agreement.ts";
import { formatCount, formatTenths } from "../text/number.ts";
import { formatClock } from "../text/time.ts";
import { may } from "../may.ts";
import { CommitChart } from "../parts/charts/commit-chart.tsx";
import { Playground } from "../parts/games/for-staff.tsx";
import { DemoActions, DemoPanel, useDemo } from "../parts/cluster/demo-panel.tsx";
import { Fact } from "../parts/controls/facts.tsx";
import { NeedsYou } from "../parts/list/needs-you.tsx";
import { Leadership } from "../parts/cluster/leadership.tsx";
import { AddLearnerForm, MemberActions } from "../parts/cluster/member-actions.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { problemText, strings } from "../strings/staff.ts";

export function ClusterPage() {
  useTitle(strings.cluster.title);
  const { problem, reload } = useAnswer(async () => {
    const answer = await commands.cluster();
    if (answer.ok) cluster.put(answer.value, Date.now());
    return answer;
  }, []);
  const known = cluster.cluster.value;
  const isOperator = may("GET /api/cluster/figures");
  useDemo(isOperator);
  useFigures(isOperator);
  const connection = streamState.value;
  const isLive = isOperator && connection.type === "live";
  return (
    <section class="page">
      <div class="page-head">
        <h1>{strings.cluster.title}</h1>
        <span class="button-row">
          {isOperator && (
            <button type="button" class="button small" onClick={() => void takeSnapshot()}>
              {strings.cluster.snapshot}
            </button>
          )}
          <button type="button" class="button small" onClick={reload}>
            {strings.refresh}
          </button>
        </span>
      </div>
      {problem && (
        <p class="trouble" role="alert">
          {problemText(problem)}
        </p>
      )}
      <p class="quiet" data-testid="as-of">
        {known && strings.cluster.asOf(formatClock(cluster.asOf.value))} {isLive && strings.cluster.live}{" "}
        {connection.type === "live" && strings.cluster.answeredBy(connection.nodeId)}
      </p>
      <Playground />
      {isOperator && <NeedsYou />}
      {known ? (
        <Nodes known={known} isOperator={isOperator} />
      ) : (
        <p class="quiet">{strings.cluster.loading}</p>
      )}
      {isOperator && <CommitChart />}
      {isOperator && <DemoPanel />}
      {isOperator && <AddLearnerForm />}
      <Elections />
    </section>
  );
}

/** Subscribes to the figures while the page is open. */
function useFigures(isOperator: boolean): void {
  useEffect(() => {
    if (!isOperator) return undefined;
    watching.cluster(true);
    return () => watching.cluster(false);
  }, [isOperator]);
}

function Nodes(props: { known: Cluster; isOperator: boolean }) {
  const { known, isOperator } = props;
  const agreement = agreementOf(known.nodes);
  const voters = known.nodes.filter(({ role }) => role !== "learner");
  const spare = voters.filter(({ reachable }) => reachable).length - Math.floor(voters.length / 2) - 1;
  // Without the stream these figures would be older than the time that the page states.
  const figures = isOperator && streamState.value.type === "live" ? cluster.figures.value?.nodes : undefined;
  return (
    <>
      <dl class="panel figures">
        <div>
          <dt>{strings.cluster.term}</dt>
          <dd class="figure">{known.term}</dd>
        </div>
        <div>
          <dt>{strings.cluster.leader}</dt>
          <dd class="figure">{known.leader ?? strings.cluster.noLeader}</dd>
        </div>
        <div>
          <dt>{strings.cluster.spare}</dt>
          <dd class="figure">{spare < 0 ? strings.cluster.noMajority : spare}</dd>
        </div>
      </dl>
      {agreement && (
        <p class={agreement.same ? "agree" : "trouble"} role="status">
          {agreement.same
            ? strings.cluster.agree(agreement.index, agreement.compared, known.nodes.length)
            : strings.cluster.disagree(agreement.index)}
        </p>
      )}
      <ul class="cards nodes">
        {known.nodes.map((node) => (
          <NodeCard
            key={node.nodeId}
            node={node}
            figures={figures?.find(({ nodeId }) => nodeId === node.nodeId)}
            agreement={agreement}
            known={known}
            isOperator={isOperator}
          />
        ))}
      </ul>
    </>
  );
}

interface NodeCardProps {
  readonly node: ClusterNode;
  /** Only for operators. */
  readonly figures: NodeFigures | undefined;
  readonly agreement: Agreement | null;
  readonly known: Cluster;
  readonly isOperator: boolean;
}

function NodeCard({ node, figures, agreement, known, isOperator }: NodeCardProps) {
  const leads = node.nodeId === known.leader;
  const leaderIndex = known.nodes.find((candidate) => candidate.nodeId === known.leader)?.lastIndex ?? null;
  const behind =
    leaderIndex === null || node.appliedIndex == null ? null : Math.max(0, leaderIndex - node.appliedIndex);
  const facts: [string, string][] = [
    [strings.cluster.lastIndex, numberOf(node.lastIndex)],
    [strings.cluster.commitIndex, numberOf(node.commitIndex)],
    [strings.cluster.appliedIndex, numberOf(node.appliedIndex)],
    [strings.cluster.lag, lagOf(node.lagMs, behind)],
    ...(figures ? figuresOf(figures) : []),
  ];
  return (
    <li
      class={node.reachable ? "card panel node" : "card panel node down"}
      data-testid={`node-${node.nodeId}`}
    >
      <div class="card-head">
        <h2>{node.nodeId}</h2>
        <span class={`badge role-${node.role}`}>{strings.cluster.roles[node.role]}</span>
      </div>
      <p class={node.reachable ? "reachable" : "trouble"}>
        {node.reachable ? strings.cluster.reachable : strings.cluster.unreachable}
      </p>
      <dl class="facts">
        {facts.map(([name, value]) => (
          <Fact key={name} name={name} value={value} />
        ))}
        <div>
          <dt>{strings.cluster.digest}</dt>
          <dd class={digestTone(node, agreement)} data-testid={`digest-${node.nodeId}`}>
            {node.digest && node.digest.index > 0
              ? `${node.digest.value.slice(0, 10)} ${strings.cluster.digestAt(node.digest.index)}`
              : "–"}
          </dd>
        </div>
      </dl>
      {isOperator && <MemberActions node={node} leads={leads} />}
      {isOperator && <DemoActions nodeId={node.nodeId} />}
    </li>
  );
}

/** The figures that only operators see. */
function figuresOf(figures: NodeFigures): [string, string][] {
  const words = strings.cluster;
  const { commitMs, heardAgoMs } = figures;
  return [
    [words.queue, numberOf(figures.queue)],
    [words.sockets, numberOf(figures.sockets)],
    [words.snapshotIndex, figures.snapshotIndex === 0 ? words.noSnapshot : numberOf(figures.snapshotIndex)],
    [words.heard, heardAgoMs === null ? "–" : words.ago(heardAgoMs)],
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

function Elections() {
  const seen = cluster.elections.value;
  if (seen.length === 0) return null;
  return (
    <section class="panel">
      <div class="panel-head">
        <h2>{strings.cluster.elections}</h2>
      </div>
      <Leadership />
      <ol class="timeline">
        {seen.map((election) => (
          <li key={`${election.at} ${election.term} ${election.leader ?? ""}`}>
            <time>{formatClock(election.at)}</time> {strings.cluster.term} {election.term}:{" "}
            <strong>{election.leader ?? strings.cluster.noLeader}</strong>
          </li>
        ))}
      </ol>
    </section>
  );
}

function numberOf(value: number | null | undefined): string {
  return value == null ? "–" : formatCount(value);
}

function lagOf(milliseconds: number | null | undefined, behind: number | null): string {
  const parts = [
    ...(behind === null ? [] : [strings.cluster.entries(behind, formatCount(behind))]),
    ...(milliseconds == null ? [] : [strings.cluster.milliseconds(formatCount(Math.round(milliseconds)))]),
  ];
  return parts.length === 0 ? "–" : parts.join(" · ");
}

async function takeSnapshot(): Promise<void> {
  const answer = await commands.takeSnapshot();
  if (answer.ok) notices.show("good", strings.cluster.snapshotTaken);
  else notices.show("bad", problemText(answer.problem));
}

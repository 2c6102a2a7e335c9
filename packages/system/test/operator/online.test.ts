// @module-tag long
import { afterEach, describe, expect, it } from "vitest";
import { CommandError } from "../../src/lib/command-error.ts";
import { entryPointFrom } from "../../src/operator/online/entry-point.ts";
import { runProgram } from "./support/run-program.ts";
import {
  type Asked,
  gatewayPage,
  type StubAnswer,
  StubService,
  THREE_NODES,
} from "./support/stub-service.ts";

const OPERATOR = { QUORUMBOOK_USER: "op", QUORUMBOOK_PASSWORD: "a long enough password" };
const LOGIN = "POST /api/auth/login";

const open: StubService[] = [];

afterEach(() => {
  for (const service of open.splice(0)) service.close();
});

async function service(
  routes: Readonly<Record<string, (asked: Asked) => StubAnswer>> = {},
): Promise<StubService> {
  const all: typeof routes = {
    [LOGIN]: () => ({ body: { accessToken: "a.b.c", expiresIn: 900 } }),
    "GET /api/cluster": () => ({ body: THREE_NODES }),
    ...routes,
  };
  const made = await StubService.open((asked) => {
    const answer = all[asked.route];
    return answer?.(asked) ?? problem(404, "not_found");
  });
  open.push(made);
  return made;
}

function problem(status: number, code: string): StubAnswer {
  return { status, body: { code, title: code, detail: `because of ${code}`, status } };
}

describe("a command on a running cluster", () => {
  it("shows every node, who leads and how many more may be lost", async () => {
    const { url } = await service();
    const { out, error } = await runProgram(["status", "--url", url]);
    expect(error).toBeUndefined();
    expect(out).toMatch(/node1 +leader +yes +100 +100 +100 +0 ms +0123456789abcdef at 100/);
    expect(out).toContain(
      "node1 leads term 7; 3 of 3 voters reachable: 1 more may be lost (as node2 sees it)",
    );
    expect((await runProgram(["status", "--json", "--url", url])).json).toEqual([THREE_NODES]);
  });

  it.each([
    [1, "no further voter may be lost"],
    [2, "there is no quorum"],
  ])("says what it means that %i of three nodes are out of reach", async (lost, words) => {
    const nodes = THREE_NODES.nodes.map((node, at) => ({ ...node, reachable: at >= lost }));
    const { url } = await service({ "GET /api/cluster": () => ({ body: { ...THREE_NODES, nodes } }) });
    expect((await runProgram(["status", "--url", url])).out).toContain(words);
  });

  it.each([
    [9, [0, 0, 0], "archive: 3\n", "1 more may be lost"],
    [9, [0, 4, undefined], "archive: 1; node2 lacks 4 of 9 files; node3 has not counted", "no further voter"],
    [0, [0, undefined, undefined], "3 of 3 voters", "1 more may be lost"],
  ])("counts the copies of %i files of which the nodes lack %j", async (archiveFiles, missing, ...words) => {
    const nodes = THREE_NODES.nodes.map((node, at) => ({ ...node, release: "1", filesMissing: missing[at] }));
    const body = { ...THREE_NODES, archiveFiles, nodes };
    const { url } = await service({ "GET /api/cluster": () => ({ body }) });
    const { out } = await runProgram(["status", "--url", url]);
    for (const each of words) expect(out).toContain(each);
  });

  it("fails where there is no leader, after it has shown the nodes", async () => {
    const { url } = await service({ "GET /api/cluster": () => ({ body: { ...THREE_NODES, leader: null } }) });
    const { out, error } = await runProgram(["status", "--url", url]);
    expect(out).toContain("nothing can be written at the moment");
    expect(error).toBeInstanceOf(CommandError);
  });

  it("signs in at QUORUMBOOK_URL if --url names a node, and says so if that is not set", async () => {
    const remove = "DELETE /api/cluster/members/node3";
    const entry = await service();
    const node = await service({
      [LOGIN]: () => problem(404, "not_found"),
      [remove]: () => ({ body: THREE_NODES }),
    });
    const words = ["members", "remove", "node3", "--url", node.url];
    expect(String((await runProgram(words, OPERATOR)).error)).toContain("set QUORUMBOOK_URL to the gateway");
    expect((await runProgram(words, { ...OPERATOR, QUORUMBOOK_URL: entry.url })).error).toBeUndefined();
    expect(entry.asked.map(({ route }) => route)).toEqual([LOGIN]);
    expect(node.asked.at(-1)).toMatchObject({ route: remove, token: "a.b.c" });
  });

  it("signs in with name and password, or uses the token that it is given", async () => {
    const remove = "DELETE /api/cluster/members/node3";
    const made = await service({ [remove]: () => ({ body: THREE_NODES }) });
    await runProgram(["members", "remove", "node3", "--url", made.url], OPERATOR);
    await runProgram(["members", "remove", "node3", "--url", made.url], { QUORUMBOOK_TOKEN: "x.y.z" });
    expect(made.asked.map(({ route, token }) => [route, token])).toEqual([
      [LOGIN, undefined],
      [remove, "a.b.c"],
      [remove, "x.y.z"],
    ]);
    expect(made.asked[0]?.body).toEqual({ username: "op", password: OPERATOR.QUORUMBOOK_PASSWORD });
  });

  it("names the missing credentials without sending a request", async () => {
    const made = await service();
    const { error } = await runProgram(["snapshot", "--url", made.url]);
    expect(String(error)).toContain("QUORUMBOOK_TOKEN");
    expect(made.asked).toEqual([]);
  });

  it("transfers leadership to the most up-to-date voter by default", async () => {
    const made = await service({ "POST /api/cluster/leader": () => ({ body: THREE_NODES }) });
    await runProgram(["leader", "transfer", "--url", made.url], OPERATOR);
    await runProgram(["leader", "transfer", "node2", "--url", made.url], OPERATOR);
    const bodies = made.asked.filter(({ route }) => route.endsWith("/leader")).map(({ body }) => body);
    expect(bodies).toEqual([{ nodeId: "node3" }, { nodeId: "node2" }]);
  });

  it("raises the book's version", async () => {
    const made = await service({ "POST /api/cluster/version": () => ({ body: THREE_NODES }) });
    const { out, error } = await runProgram(["raise-version", "2", "--url", made.url], OPERATOR);
    expect(error).toBeUndefined();
    expect(out).toContain("version 2");
    expect(made.asked.find(({ route }) => route.endsWith("/version"))?.body).toEqual({ version: 2 });
  });

  it("waits for a learner that has not caught up, also through an election, and tells how far it is", async () => {
    let tries = 0;
    const learner = { ...THREE_NODES.nodes[2], nodeId: "node4", role: "learner", lastIndex: 40 };
    const { url } = await service({
      "GET /api/cluster": () => ({ body: { ...THREE_NODES, nodes: [...THREE_NODES.nodes, learner] } }),
      "POST /api/cluster/members/node4/promote": () =>
        ++tries < 3
          ? problem(409, tries === 1 ? "not_caught_up" : "change_in_progress")
          : { body: THREE_NODES },
    });
    const { err, error } = await runProgram(["members", "promote", "node4", "--url", url], OPERATOR);
    expect(error).toBeUndefined();
    expect(err).toContain("node4 has 40 of 102 entries");
    expect(tries).toBe(3);
  });

  it("times out on a slow learner, and says that it stays a learner", async () => {
    const { url } = await service({
      "POST /api/cluster/members/node4/promote": () => problem(409, "not_caught_up"),
    });
    const words = ["members", "promote", "node4", "--wait", "0", "--url", url];
    expect(String((await runProgram(words, OPERATOR)).error)).toContain("stays a learner");
  });

  it("replaces a member by adding first, and resumes an interrupted attempt", async () => {
    let nodes: object[] = [...THREE_NODES.nodes];
    const made = await service({
      "GET /api/cluster": () => ({ body: { ...THREE_NODES, nodes } }),
      "POST /api/cluster/learners": () => {
        nodes = [...nodes, { ...THREE_NODES.nodes[2], nodeId: "node4", role: "learner" }];
        return { status: 201, body: THREE_NODES };
      },
      "POST /api/cluster/members/node4/promote": () => ({ body: THREE_NODES }),
      "DELETE /api/cluster/members/node1": () => ({ body: THREE_NODES }),
    });
    const words = ["members", "replace", "node1", "node4", "10.0.0.4:7000", "--url", made.url];
    expect((await runProgram(words, OPERATOR)).error).toBeUndefined();
    const changes = () => made.routes.filter((route) => /^(DELETE|POST \/api\/cluster)/.test(route));
    const all = [
      "POST /api/cluster/learners",
      "POST /api/cluster/members/node4/promote",
      "DELETE /api/cluster/members/node1",
    ];
    expect(changes()).toEqual(all);
    await runProgram(words, OPERATOR);
    expect(changes().slice(3)).toEqual(all.slice(1));
  });

  it.each([
    ["has applied the log", {}, false, ["remove", "promote"]],
    ["is needed as a copy of the archive", {}, true, ["remove", "promote", "remove"]],
    ["lacks files", { filesMissing: 2 }, false, ["promote", "remove"]],
    ["sends no reports", { appliedIndex: null }, false, ["promote", "remove"]],
    ["has only stored the log", { appliedIndex: 3 }, false, []],
    ["is halted", { haltedAt: 201 }, false, []],
    ["has died", { reachable: false }, false, []],
  ])(
    "orders the replacement of a dead member by a learner that %s",
    async (_state, report, isNeeded, expected) => {
      const [first, second, third] = THREE_NODES.nodes;
      const learner = {
        ...third,
        nodeId: "node4",
        role: "learner",
        lastIndex: 200,
        appliedIndex: 200,
        ...report,
      };
      const nodes = [first, second, { ...third, reachable: false }, learner];
      const changes: string[] = [];
      const { url } = await service({
        "GET /api/cluster": () => ({ body: { ...THREE_NODES, nodes } }),
        "POST /api/cluster/members/node4/promote": () => {
          changes.push("promote");
          return { body: THREE_NODES };
        },
        "DELETE /api/cluster/members/node3": () =>
          changes.push("remove") === 1 && isNeeded
            ? problem(409, "archive_not_copied")
            : { body: THREE_NODES },
      });
      const words = ["members", "replace", "node3", "node4", "10.0.0.4:7000", "--wait", "0", "--url", url];
      const { error } = await runProgram(words, OPERATOR);
      expect(changes).toEqual(expected);
      expect(String(error)).toContain(expected.length === 0 ? "stays a learner" : "undefined");
    },
  );

  it.each(["remove node1", "replace node1 node2 10.0.0.2:7000"])(
    "waits for copies of the archive in members %s",
    async (line) => {
      let tries = 0;
      const { url } = await service({
        "DELETE /api/cluster/members/node1": () =>
          ++tries < 3 ? problem(409, "archive_not_copied") : { body: THREE_NODES },
      });
      const words = ["members", ...line.split(" "), "--url", url];
      expect(String((await runProgram([...words, "--wait", "0"], OPERATOR)).error)).toContain(
        "node1 is still a member",
      );
      expect(await runProgram(words, OPERATOR)).toMatchObject({
        error: undefined,
        err: "waiting: archive_not_copied: because of archive_not_copied\n",
      });
      expect(tries).toBe(3);
    },
  );

  it("passes a refusal on with its code", async () => {
    const { url } = await service({
      "POST /api/cluster/learners": () => problem(409, "change_in_progress"),
    });
    const words = ["members", "add", "node4", "10.0.0.4:7000", "--url", url];
    expect(String((await runProgram(words, OPERATOR)).error)).toContain(
      "change_in_progress: because of change_in_progress",
    );
  });

  it("does not mistake a gateway's error page for a refusal", async () => {
    const { url } = await service({ "POST /api/cluster/leader": () => gatewayPage(502) });
    const { error } = await runProgram(["leader", "transfer", "--url", url], OPERATOR);
    expect(String(error)).toContain("the outcome of the request is unknown");
  });

  it("waits until a node is ready, and reports the cause on time-out", async () => {
    let asked = 0;
    const { url } = await service({
      "GET /readyz": () =>
        ++asked < 3 ? { status: 503, body: { status: "starting" } } : { body: { status: "ready" } },
    });
    expect((await runProgram(["ready", url, "--json"])).json).toMatchObject([{ ready: true }]);
    expect(asked).toBe(3);
    asked = -1_000;
    expect(String((await runProgram(["ready", url, "--wait", "0"])).error)).toContain("starting");
    expect(String((await runProgram(["ready", "http://127.0.0.1:1", "--wait", "0"])).error)).toContain(
      "not ready",
    );
  });

  it("uses QUORUMBOOK_URL, or this machine if it is empty", async () => {
    const { url } = await service();
    expect((await runProgram(["status"], { QUORUMBOOK_URL: url })).error).toBeUndefined();
    expect(entryPointFrom({ QUORUMBOOK_URL: "" })).toEqual(entryPointFrom({}));
  });

  it("says so when nobody answers", async () => {
    const { error } = await runProgram(["status", "--url", "http://127.0.0.1:1"]);
    expect(String(error)).toContain("http://127.0.0.1:1 does not respond");
  });
});

describe("a snapshot that takes longer than an entry point waits", () => {
  const SNAPSHOT = "POST /api/cluster/snapshot";

  /** The nodes' latest snapshots at each poll. The last value repeats. */
  function figures(...looks: readonly (readonly (number | null)[])[]): () => StubAnswer {
    let look = 0;
    return () => {
      const indexes = looks[Math.min(look++, looks.length - 1)] ?? [];
      return {
        body: { nodes: indexes.map((snapshotIndex, at) => ({ nodeId: `node${at + 1}`, snapshotIndex })) },
      };
    };
  }

  it.each([
    [
      "all that the leader confirms, although the reports lag",
      { body: THREE_NODES, headers: { "book-index": "101" } },
      101,
      false,
    ],
    ["what the nodes report if they have no leader, with a warning", problem(503, "no_leader"), 100, true],
  ])("includes %s", async (_what, confirmation, index, warns) => {
    const made = await service({
      "GET /api/cluster?consistency=linearizable": () => confirmation,
      [SNAPSHOT]: () => gatewayPage(504),
      "GET /api/cluster/figures": figures([99, 100, 101]),
    });
    const { json, err } = await runProgram(["snapshot", "--json", "--url", made.url], OPERATOR);
    expect(json).toMatchObject([{ index }]);
    expect(err.includes("the last writes may be missing")).toBe(warns);
  });

  it.each([502, 504])("is waited for after a %i, and asked for once", async (status) => {
    const made = await service({
      [SNAPSHOT]: () => gatewayPage(status),
      "GET /api/cluster/figures": figures([40, null, 99], [40, 100, 99]),
    });
    const { json, err, error } = await runProgram(["snapshot", "--json", "--url", made.url], OPERATOR);
    expect(error).toBeUndefined();
    expect(json).toEqual([{ nodeId: "node2", index: 100 }]);
    expect(err).toContain("waiting until a node has written a snapshot up to entry 100");
    expect(made.routes.filter((route) => route === SNAPSHOT)).toHaveLength(1);
  });

  it("fails after the configured wait", async () => {
    const { url } = await service({
      [SNAPSHOT]: () => gatewayPage(504),
      "GET /api/cluster/figures": figures([40, 40, 40]),
    });
    const { error } = await runProgram(["snapshot", "--wait", "0", "--url", url], OPERATOR);
    expect(String(error)).toContain("no node has a snapshot up to entry 100 after 0 s");
  });

  it("is not waited for where the node refuses to write it", async () => {
    const made = await service({ [SNAPSHOT]: () => problem(503, "overloaded") });
    const { error } = await runProgram(["backup", "book.backup", "--url", made.url], OPERATOR);
    expect(String(error)).toContain("overloaded: because of overloaded");
    expect(made.routes.at(-1)).toBe(SNAPSHOT);
  });

  it("may outlast the token, which is renewed", async () => {
    const made = await service({
      [LOGIN]: () => ({ body: { accessToken: "a.b.c", expiresIn: 0 } }),
      [SNAPSHOT]: () => gatewayPage(504),
      "GET /api/cluster/figures": figures([100]),
    });
    expect((await runProgram(["snapshot", "--url", made.url], OPERATOR)).error).toBeUndefined();
    expect(made.routes.slice(-2)).toEqual([LOGIN, "GET /api/cluster/figures"]);
  });
});

describe("quorumbook archive", () => {
  const FORGET = "POST /api/admin/archive/forget";
  const segments = [2, 3, 4, 5].map((number) => ({
    number,
    hash: "ab".repeat(32),
    until: `202${number}-06-01T00:00:00.000Z`,
    bets: 10,
    here: number === 3,
  }));

  async function archive(forgetting: StubAnswer = { body: { forgotten: 2 } }) {
    const made = await service({
      "GET /api/rules": () => ({ body: { currency: { exponent: 2 } } }),
      "GET /api/cluster/archive": () => ({ body: { nodeId: "node2", forgotten: 1, segments } }),
      [FORGET]: () => forgetting,
    });
    const run = (line: string) => runProgram(["archive", ...line.split(" "), "--url", made.url], OPERATOR);
    return { run, sent: () => made.asked.filter(({ route }) => route === FORGET).map(({ body }) => body) };
  }

  it("lists a summary, or all segments", async () => {
    const { run } = await archive();
    expect((await run("list")).out).toMatch(
      /^archived +segments 2–5 with 40 bets, until 2025\S+\nforgotten +up to segment 1\nnode2 lacks +segments 2, 4–5\n$/,
    );
    expect((await run("list --all")).out).toMatch(/\n3 +2023\S+ +10 +(ab){8} +yes/);
  });

  it("forgets only with --yes, and says what went and what stayed", async () => {
    const { run, sent } = await archive();
    const line = "forget --before 2024-01-01 --reason Old";
    expect((await run(`${line} --dry-run`)).out).toContain("permanently: segments 2–3 with 20 bets");
    expect(String((await run(line)).error)).toContain("add --yes");
    expect((await run("forget --before 2020-01-01 --reason Old --yes")).out).toContain("Nothing was changed");
    expect(sent()).toEqual([]);
    expect((await run(`${line} --yes`)).out).toMatch(/^Deleted: segments 2 with.*\nKept .*: segments 3 with/);
    expect(sent()).toEqual([{ before: "2024-01-01T00:00:00Z", reason: "Old" }]);
  });

  it("names the approval for a second admin", async () => {
    const { run } = await archive({ status: 403, body: { code: "second_person_required", approval: "a.b" } });
    const { error } = await run("forget --before 2024-01-01 --reason Old --yes");
    expect(String(error)).toContain("repeat this with --approval a.b");
  });
});

describe("quorumbook payment", () => {
  const AT = "2027-08-14T12:00:00.000Z";
  const payment = { id: 2, requestedAt: AT, userId: "7", kind: "withdrawal", amount: 2_000 };

  function approvalOf(path: string, body: object): string {
    const asked = { by: "9", method: "POST", path, body, expiresAt: AT };
    return `${Buffer.from(JSON.stringify(asked)).toString("base64url")}.signature`;
  }

  it.each([
    ["claim", [], {}],
    ["confirm", ["--reference", "bank-2"], { reference: "bank-2" }],
  ])("%s sends a cashier's approval, although the admin could act alone", async (verb, flags, body) => {
    const path = `/api/admin/payments/2/${verb}`;
    const made = await service({
      "GET /api/rules": () => ({ body: { currency: { exponent: 2 } } }),
      [`POST ${path}`]: () => ({ body: { payment: { ...payment, state: "requested" }, balance: 0 } }),
    });
    const fitting = approvalOf(path, body);
    const others = [approvalOf(`/api/admin/payments/3/${verb}`, body), approvalOf(path, { reference: "x" })];
    const given = [...others, fitting].flatMap((text) => ["--approval", text]);
    const { out } = await runProgram(["payment", verb, "2", ...flags, ...given, "--url", made.url], OPERATOR);
    expect(out).toMatch(/withdrawal +20\.00/);
    const sent = made.asked.filter(({ route }) => route === `POST ${path}`);
    expect(sent.map(({ approval }) => approval)).toEqual([fitting]);
  });
});

describe("the command line", () => {
  it("explains every command, and what it needs", async () => {
    const groups = [
      [],
      ["status"],
      ["leader", "transfer"],
      ["ready"],
      ["snapshot"],
      ["backup"],
      ["archive", "list"],
      ["archive", "forget"],
      ...["list", "add", "promote", "remove", "replace"].map((name) => ["members", name]),
      ...["verify", "restore", "recover", "log", "replay", "create-admin", "rotate-keys"].map((name) => [
        name,
      ]),
    ];
    for (const words of groups) {
      const { out, error } = await runProgram([...words, "--help"]);
      expect(error, words.join(" ")).toBeUndefined();
      expect(out).toContain(`Usage: ${["quorumbook", ...words].join(" ")}`);
      expect(out).toContain("--help");
    }
  });

  it.each([
    [["frob"], /unknown command/],
    [["members", "add", "node4"], /missing required argument/],
    [["status", "--url", "ftp://x"], /Must start with http/],
    [["status", "--what"], /unknown option/],
    [["log", "x", "--from", "many"], /Must be a whole number/],
    [["recover", "--data", "x", "--node", "a", "--members", "a:1"], /is not id=host:port/],
    [["replay", "x", "--strategy", "luck"], /choices are ratio\/pre/],
  ])("refuses %j with a reason", async (words, reason) => {
    const { err, error } = await runProgram(words);
    expect(error).toBeDefined();
    expect(err).toMatch(reason);
  });
});

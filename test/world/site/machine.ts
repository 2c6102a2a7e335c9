import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname } from "node:path";
import { text as textOf } from "node:stream/consumers";
import { confirmed } from "@quorumbook/test-support";
import type { Cluster } from "@quorumbook/client";
import { makeFolderSync, syncFolderSync } from "@quorumbook/raft-store/platform";
import { BrokenLaw } from "../laws.ts";
import { HOME, Host } from "../runtime/host.ts";
import { Child } from "../runtime/process.ts";
import { nodeProgram } from "../runtime/programs.ts";
import { after, note, really, world } from "../runtime/world.ts";
import { caddy } from "../stand-ins/caddy.ts";
import { within } from "../wait.ts";
import { ADMIN, ask, PASSWORD } from "./visits.ts";

/** Another program listens here on every machine. */
export const TAKEN_PORT = 9_999;
/** As in the unit that `quorumbook service` prints. */
const RESTART_MS = 2_000;
const FINAL_CODES = new Set([null, 0, 65, 70, 78]);
const PAGE = '<!doctype html><html><head><title></title></head><body id="app"></body></html>';
const STARTED = /Quorumbook is (?:ready|running, but)/;
const DAMAGE = /CODEC_\w+|RAFT_STORAGE_CORRUPT|FILE_DAMAGED| is damaged/;
const STACK = /^quorumbook: \w*Error.*\n {4}at /m;
/** The timeline does without stacks, and without what every start prints. */
const ROUTINE =
  /^quorumbook: (?:starting the|\w+ is ready|admin: |stopping …).*|^ {4}at .*|^The book has these settings[^]*|(?<=Quorumbook is ready)[^]*/gm;

export interface RunOptions {
  readonly input?: string;
  /** Keeps it out of the timeline. */
  readonly isQuiet?: boolean;
  readonly env?: NodeJS.ProcessEnv;
}

/** One call of `quorumbook`. */
export interface Run {
  readonly child: Child;
  readonly ended: Promise<unknown>;
  /** Undefined while it runs, and null if a signal has ended it. */
  code?: number | null;
  out: string;
  /** Standard output and standard error together. */
  output: string;
}

/** A server with the package and Caddy installed. */
export class Machine extends Host {
  readonly url = `http://${this.address}:8080`;
  /** The folder of the build that its next command runs. */
  release = world.options.release;
  /** The last `start`. */
  server: Run | undefined;
  #images = 0;

  constructor(name: string) {
    super(name);
    for (const folder of [HOME, "/tmp"]) this.does(() => makeFolderSync(folder));
    this.write("/usr/share/page/index.html", PAGE);
    this.write("/usr/bin/caddy", "", 0o755);
    this.programs.set("/usr/bin/caddy", caddy);
    this.does(() => createServer((socket) => socket.destroy()).listen(TAKEN_PORT));
  }

  get nodeId(): string {
    return (JSON.parse(this.read("data/machine/machine.json")) as { nodeId: string }).nodeId;
  }

  get isRunning(): boolean {
    return this.server?.child.process.isDead === false;
  }

  has(path: string): boolean {
    return this.does(() => existsSync(path));
  }

  read(path: string): string {
    return this.does(() => readFileSync(path, "utf8"));
  }

  write(path: string, text: string, mode = 0o600): void {
    this.does(() => makeFolderSync(dirname(path)));
    this.does(() => writeFileSync(path, text, { mode, flush: true }));
    this.does(() => syncFolderSync(dirname(path)));
  }

  remove(path: string): void {
    this.does(() => rmSync(path, { recursive: true }));
    this.does(() => syncFolderSync(dirname(path)));
  }

  /** Sets these lines in its `quorumbook.env`. */
  configure(settings: Readonly<Record<string, string>>): void {
    const kept = this.read("quorumbook.env")
      .split("\n")
      .filter((line) => !Object.hasOwn(settings, line.split("=")[0]!));
    const added = Object.entries(settings).map(([name, value]) => `${name}='${value}'`);
    this.write("quorumbook.env", [...kept, ...added, ""].join("\n"));
  }

  /** Begins `quorumbook WORDS` in the book's folder, with the admin's login. */
  launch(words: string, { input, env, isQuiet }: RunOptions = {}): Run {
    const say = (text: string): unknown => isQuiet || note(this.name, text);
    say(`$ quorumbook ${words}`);
    const child = new Child(this, {
      ...nodeProgram([`${this.release}/dist/main.js`, ...words.split(" ")]),
      env: {
        PATH: "/usr/bin",
        QUORUMBOOK_USER: ADMIN,
        QUORUMBOOK_PASSWORD: PASSWORD,
        ...(world.limits.fileThreads && { UV_THREADPOOL_SIZE: `${world.limits.fileThreads}` }),
        ...env,
      },
      input,
    });
    const run: Run = { child, out: "", output: "", ended: once(child, "close") };
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        run.output += text;
        if (stream === child.stdout) run.out += text;
        const news = text.replaceAll(ROUTINE, "").trim();
        if (news !== "") say(news);
        const printed = `"${words}" on ${this.name} prints:\n${text}`;
        if (STACK.test(text)) world.end(new BrokenLaw("no crash", printed));
        if (!world.mayHaveDamage && DAMAGE.test(text)) world.end(new BrokenLaw("sound files", printed));
      });
    }
    child.on("exit", (code: number | null) => {
      run.code = code;
      if (code) say(`(${words.split(" ")[0]} ends with ${code})`);
    });
    if (!this.hasPower) child.kill("SIGKILL");
    return run;
  }

  /** Runs a command to its end. */
  async run(words: string, options?: RunOptions): Promise<Run> {
    const run = this.launch(confirmed(words.split(" ")).join(" "), options);
    await run.ended;
    return run;
  }

  /** Runs a command that must succeed, and returns its standard output. */
  async must(words: string, options?: RunOptions): Promise<string> {
    const { code, out, output } = await this.run(words, options);
    assert.ok(code === 0, `"${words}" ends with ${code} on ${this.name}:\n${output}`);
    return out;
  }

  /** Runs a command that must end with this code and this reason, and returns all that it has printed. */
  async refuses(words: string, code: number, reason: RegExp, options?: RunOptions): Promise<string> {
    const run = this.launch(words, options);
    assert.ok(!(await getsReady(run)), `"${words}" has started a book`);
    assert.match(run.output, reason);
    assert.equal(run.code, code);
    return run.output;
  }

  /** Starts the book as systemd would, which also starts it again after most failures. */
  boot(words = "start", options?: RunOptions): Run {
    this.hasPower = true;
    const server = this.launch(words, options);
    server.child.on("exit", (code: number | null) => {
      if (words.startsWith("start") && !FINAL_CODES.has(code))
        after(RESTART_MS, () => this.server === server && this.boot(words, options));
    });
    return (this.server = server);
  }

  /** Boots, and says whether the servers got up before the command ended. */
  tryStart(words?: string, options?: RunOptions): Promise<boolean> {
    return getsReady(this.boot(words, options));
  }

  async start(words?: string, options?: RunOptions): Promise<void> {
    assert.ok(await this.tryStart(words, options), `${this.name} does not start:\n${this.server?.output}`);
  }

  async says(pattern: RegExp, seconds = 60): Promise<void> {
    await within(seconds, `${this.name} says ${pattern}`, () => pattern.test(this.server?.output ?? ""));
  }

  async stop(): Promise<void> {
    const { server } = this;
    this.server = undefined;
    server?.child.kill("SIGTERM");
    await server?.ended;
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** The others notice this at once, because its connections close. */
  kill(): void {
    note(this.name, "(all its processes are killed)");
    this.server = undefined;
    this.signal("SIGKILL");
  }

  /** The others hear nothing more, until it boots. */
  cutPower(): void {
    note(this.name, "(loses its power)");
    this.server = undefined;
    this.losePower();
  }

  /** Copies its disk, as a hoster's snapshot does, and returns the real folder of the copy. */
  image(): string {
    note(this.name, "(an image of its disk is taken)");
    const image = `${this.disk.root}.image-${++this.#images}`;
    really(() => cpSync(this.disk.root, image, { recursive: true, preserveTimestamps: true }));
    return image;
  }

  /** Cuts its power, and replaces its disk with an image of any machine. */
  revert(image: string): void {
    this.cutPower();
    note(this.name, "(its disk is replaced with an image)");
    really(() => rmSync(this.disk.root, { recursive: true }));
    really(() => cpSync(image, this.disk.root, { recursive: true, preserveTimestamps: true }));
  }

  /** Asks one of its servers on loopback, as curl would. */
  askOwn(port: number, path: string): Promise<string> {
    const curl = async () => process.stdout.write((await ask(`http://127.0.0.1:${port}${path}`)).text);
    return textOf(this.spawn("curl", curl).stdout);
  }

  /** The cluster as its entry point shows it. That can be the view of another machine's node. */
  async view(): Promise<Cluster | undefined> {
    const { status, text } = await ask(`${this.url}/api/cluster`, { headers: { "book-details": "1" } });
    return status === 200 ? (JSON.parse(text) as Cluster) : undefined;
  }
}

function getsReady({ child, ended }: Run): Promise<boolean> {
  return new Promise((resolve) => {
    child.stdout.on("data", (text: string) => STARTED.test(text) && resolve(true));
    void ended.then(() => resolve(false));
  });
}

// Unpacks a newer glibc from the machine's Debian mirror into a folder, for one program. It changes nothing else.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The Debian release that has it. */
const RELEASE = "trixie";
const KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg";

/** As "2.36"; undefined where Node runs on another C library. */
export function glibcVersion(): string | undefined {
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  return header.glibcVersionRuntime;
}

export function isDebian(): boolean {
  return /^ID=debian$/m.test(osRelease());
}

/** @param folder must be empty */
export function fetchGlibc(folder: string): void {
  const release = /^VERSION_CODENAME=(.*)$/m.exec(osRelease())?.[1] ?? "";
  const list = run(
    folder,
    "apt-get",
    "indextargets",
    "--format",
    "$(RELEASE) $(REPO_URI)",
    "Component: main",
  );
  const mirror = list
    .split("\n")
    .find((line) => line.startsWith(`${release} `))
    ?.split(" ")[1];
  if (mirror === undefined) throw new Error(`apt-get knows no packages of Debian ${release}`);
  const apt = join(folder, "apt");
  const sources = join(apt, "sources.list");
  for (const name of ["lists/partial", "archives/partial"]) mkdirSync(join(apt, name), { recursive: true });
  writeFileSync(sources, `deb [signed-by=${KEYS}] ${mirror} ${RELEASE} main\n`);
  const settings = [
    `Dir::Etc::sourcelist=${sources}`,
    "Dir::Etc::sourceparts=/dev/null",
    `Dir::State::lists=${join(apt, "lists")}`,
    `Dir::Cache=${apt}`,
    "APT::Sandbox::User=root",
  ];
  const options = settings.flatMap((setting) => ["-o", setting]);
  run(folder, "apt-get", "update", ...options);
  run(folder, "apt-get", "download", "libc6", ...options);
  const file = readdirSync(folder).find((name) => name.endsWith(".deb")) ?? "";
  run(folder, "dpkg-deb", "-x", file, "libc6");
  for (const name of [file, "apt"]) rmSync(join(folder, name), { recursive: true });
}

/**
 * @param folder what {@link fetchGlibc} filled
 * @returns the command prefix that runs a program on that library
 */
export function onGlibc(folder: string): string[] {
  const all = join(folder, "libc6/usr/lib");
  const libraries = join(all, readdirSync(all).find((name) => name.endsWith("-linux-gnu")) ?? "");
  const loader = readdirSync(libraries).find((name) => name.startsWith("ld-linux")) ?? "";
  return [join(libraries, loader), "--library-path", libraries];
}

function osRelease(): string {
  return existsSync("/etc/os-release") ? readFileSync("/etc/os-release", "utf8") : "";
}

function run(cwd: string, program: string, ...given: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, given, { cwd, encoding: "utf8" });
  if (status === 0) return stdout;
  throw new Error(`${program} ${given[0]}: ${error?.message ?? stderr}`);
}

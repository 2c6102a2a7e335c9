# Which steps a change needs besides the gate. Every change needs `changed-unit`, in which vitest chooses the long unit
# tests by their imports, and by scripts/run-tests/changed-files.ts. The rows here name the other steps.
# `npm run tidy` checks that each file that a test imports, builds or spawns has that test's step in `needs` or `spared`.

# Each row is a pattern of paths, and its steps. All rows that match a path count, unless it has a row in `narrow`.
needs=(
  'packages/betting-core/*                     changed-archived acceptance-tiny season'
  'packages/betting-core/@(src/@(bookmaker|file|postgres)|test/bookmaker)/*  integration'
  'packages/betting-core/src/index.ts          integration'
  'packages/betting-core/src/bookmaker/storage/*  browser'
  'packages/raft-store/*                       raft-store sim-mutants torture chaos season'
  'packages/raft-store/test/integration/certificates.ts  auth-server sql node-server integration'
  'packages/node-server/*                      changed-archived node-server integration uws overload hostile season'
  'packages/node-server/src/backup/*           stories lives burn'
  'packages/node-server/src/replication/*      acceptance-nats chaos'
  'packages/auth-server/*                      auth-server sql integration browser'
  'packages/auth-server/src/storage/*          galera-races galera'
  'packages/auth-server/test/@(contract/*|integration/*|fixtures.ts)  galera-races'
  'packages/entry-point/*                      stories integration hostile chaos'
  'packages/server-kit/*                       node-server auth-server integration'
  'packages/system/*                           stories lives integration lifecycle machines deployments burn'
  'packages/system/@(src/nats/*|test/operator/support/run-program.ts)  node-server'
  'packages/client/*                           integration browser'
  'packages/sources/*                          integration'
  'packages/sources/src/statement-tables/*     changed-archived node-server'
  'packages/web/*                              browser'
  '@(deploy|docs/operate|docs/security)/*      integration lifecycle machines deployments galera'
  '@(docs/start|docs/guides|test/integration)/*  integration'
  '@(scripts|examples|bin|.ci)/*               integration'
  '@(README.md|packages/*/README.md|docs/reference/@(book-on-a-log|match-model).md|package.json|tsconfig.json)  integration'
  '@(docs/operate/backup.md|deploy/nats/*|@(scripts/manual|test/released)/*.ts|test/integration/acceptance/*)  node-server'
  'test/released/*.ts                          integration raft-store'
  'docs/reference/messages.md                  uws'
  '@(examples/@(browser-book|own-site)/*|bench/@(door|load|visit)/*|test/integration/support/@(shell|own-site).ts)  browser'
  '@(bench/@(lib|load|postgres)|test/trials/@(burn|replay)|@(packages/web/test|test)/browser/support)/*  integration'
  '@(package.json|.npmrc|scripts/*.mjs|bin/*|.ci/toolchains.sh|packages/raft-store/src/platform/*.mjs)  toolchains stranger'
  'docs/@(start/@(club|operator)|operate/@(install|backup|settings)).md  stranger'
  '@(*.md|docs/*|scripts/@(site|manual|api-docs)/*|scripts/build-site.mjs|packages/web/*laboratory*)  site'
  '.github/*                                   workflow'
  'bench/*                                     benches'
  'test/world/*                                stories lives'
  'test/browser/*                              browser'
  '@(packages/test-support/*|test/trials/@(crowd|system)/*|package-lock.json|vitest.config.ts)  --all'
)

# The tests of these steps use the code only on their way to another subject, so a change of it does not run them. Its
# own tests, the gate and `--all` cover it. Otherwise an edit of the book's kernel would run nearly every step.
spared=(
  'packages/betting-core/src/@(kernel|features|all-features|markets|match-model|queries|input)/*  integration node-server overload uws browser'
  'packages/betting-core/src/@(create-book|check-archive|invariants|set-fault|verify-*).ts  integration node-server browser'
  'packages/betting-core/test/@(@(archive|contract|multiples|properties|support)/*|fixtures.ts)  integration node-server overload uws'
  'packages/betting-core/src/bookmaker/*       browser'
  'packages/raft-store/src/*                   integration browser'
  'packages/auth-server/src/*                  node-server galera-races'
  'packages/server-kit/src/*                   overload uws sql galera-races'
  'packages/sources/src/*                      browser'
  'packages/system/src/*                       node-server browser'
)

# These rows replace those of `needs`. They leave out what the load tests and the tests of recovery exercise: the routes
# of bets and of operators, and the commands that operators run.
route_steps='changed-archived node-server integration'
narrow=(
  "packages/node-server/src/features/!(bets|cluster|check|reconciliation)/@(contract|routes|schemas).ts  $route_steps"
  "packages/node-server/@(description/*|test/http/*.test.ts)  $route_steps"
  # This file is generated, and changes with each new recording of the examples.
  'packages/auth-server/description/accounts-api.json  integration'
  'packages/system/src/operator/desk/!(desk|approve|freeze|guards|invite|key|reconcile|rules)-command?(s).ts  integration'
)

# Prints the steps of the rows that match a path.
steps_in_rows() {
  local path=$1 row pattern steps
  for row in "${@:2}"; do
    read -r pattern steps <<<"$row"
    if [[ $path == $pattern ]]; then printf '%s\n' $steps; fi
  done
}

# Prints the paths that differ from where this branch has left a revision, committed or not.
changed_since() {
  git diff --name-only --no-renames --merge-base "$1" -- && git ls-files --others --exclude-standard
}

# Reads paths, and prints their steps. A trial needs the step of its own name, if that is among the arguments.
steps_for_paths() {
  local path
  while read -r path; do
    if [[ -n $path ]]; then echo changed-unit; fi
    steps_in_rows "$path" "${narrow[@]}" | grep . || steps_in_rows "$path" "${needs[@]}"
    if [[ $path =~ ^test/trials/([^/]+)/ ]] && is_among "${BASH_REMATCH[1]}" "$@"; then echo "${BASH_REMATCH[1]}"; fi
  done | LC_ALL=C sort -u
}

#!/usr/bin/env bash
# Follows the README with npm 12, on a fresh clone of the last commit: both commands, the tarball and a Git address.
set -euo pipefail
checkout=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
quietly=(--no-audit --no-fund --loglevel=error)

npm install --prefix "$work/tools" --ignore-scripts "${quietly[@]}" npm@12
# It needs a newer Node than the machine may have.
ln -s "$checkout/node_modules/.bin/node" "$work/tools/node_modules/.bin/node"
export PATH="$work/tools/node_modules/.bin:$PATH"
[[ $(npm --version) == 12.* ]]

PORT=$(cd "$checkout" && node --conditions=@quorumbook/source --input-type=module \
  -e 'import { freeEntryPort } from "@quorumbook/test-support"; console.log(String(await freeEntryPort())); process.exit()')

# Runs a command until its book serves the page and the games.
serves() {
  PORT=$PORT "$@" >"$work/start.log" 2>&1 &
  until grep -q 'is ready:' "$work/start.log"; do
    kill -0 $! 2>/dev/null || { cat "$work/start.log" && return 1; }
    sleep 1
  done
  for path in '' api/games; do curl -fsS -o /dev/null "http://127.0.0.1:$PORT/$path"; done
  kill $! && { wait $! || true; }
  rm "$work/start.log" && touch "$work/start.log"
  echo "npm $(npm --version): $* works in ${PWD##*/}"
}

installs() {
  mkdir "$work/$1" && cd "$work/$1" && echo '{ "private": true }' >package.json
  npm install "${quietly[@]}" "${@:2}"
  serves node_modules/.bin/quorumbook start
}

touch "$work/start.log"
git clone -q "$checkout" "$work/clone" && cd "$work/clone"
serves npm start
# The other tests do not depend on npm.
npm test -- --project smoke npm-start
installs git-address --allow-git=root "git+file://$checkout"
# npm has just built and packed the package, so the tarball needs no second build.
tar -czf "$work/quorumbook.tgz" -C node_modules --transform 's/^quorumbook/package/' quorumbook
installs tarball "$work/quorumbook.tgz"

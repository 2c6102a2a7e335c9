# How .ci/run runs, times and judges its steps. A step is one string: a name, spaces, and a command.

source .ci/changed.sh
source .ci/resume.sh

work=$(mktemp -d)
background=()
trap 'for group in "${background[@]}"; do kill -- "-$group" 2>/dev/null || true; done; rm -rf "$work"' EXIT

# Prints the seconds in which the machine's cores have been busy, and those in which they have been idle.
core_seconds() {
  awk -v ticks="$(getconf CLK_TCK)" '$1 == "cpu" { print int(($2 + $3 + $4 + $7 + $8) / ticks), int(($5 + $6) / ticks) }' /proc/stat
}
cores_before=$(core_seconds)

is_among() {
  [[ " ${*:2} " == *" $1 "* ]]
}

# Takes the script's arguments. A step that is not chosen counts as taken.
choose_steps() {
  local all=("${alone[@]}" "${systems[@]}" "${computing[@]}") chosen=() name
  local names=("${all[@]%% *}")
  lanes=1
  case "$*" in
    --list) list_steps "${all[@]}" && exit ;;
    --help | -h) sed -n '2,/^set /s/^# \?//p' .ci/run && exit ;;
    --all | '--all --resume' | '--resume --all' | '--all --json')
      lanes=2
      for name in "${names[@]}"; do is_among "$name" "${excerpts[@]}" || chosen+=("$name"); done
      if is_among --json "$@"; then printf '"%s"\n' "${chosen[@]}" | paste -sd, | sed 's/.*/[&]/' && exit; fi
      ;;
    --changed | '--changed '*)
      local paths
      since=${2:-main}
      paths=$(changed_since "$since") || exit 2
      mapfile -t chosen < <(steps_for_paths "${names[@]}" <<<"$paths")
      if ((${#chosen[@]} == 0)); then echo "The changes since $since need only the gate." && exit; fi
      if is_among --all "${chosen[@]}"; then chosen=(--all); fi
      echo "The changes since $since need: .ci/run ${chosen[*]}"
      choose_steps "${chosen[@]}"
      return
      ;;
    '') chosen=("${gate[@]}") limit_minutes=$gate_minutes ;;
    *) chosen=("$@") ;;
  esac
  for name in "${chosen[@]}"; do
    is_among "$name" "${names[@]}" && continue
    echo "There is no step \"$name\". Give one of --all, --all --resume, --changed, --list and --help, or any of these steps: ${names[*]}" >&2
    exit 2
  done
  open_records
  if is_among --resume "$@"; then resume_steps "${chosen[@]}"; fi
  for name in "${names[@]}"; do
    is_among "$name" "${chosen[@]}" || mkdir "$work/$name.taken"
  done
}

list_steps() {
  local step
  echo 'The gate:'
  for step; do ! is_among "${step%% *}" "${gate[@]}" || echo "  $step"; done
  echo 'With --all, or by name:'
  for step; do is_among "${step%% *}" "${gate[@]}" || echo "  $step"; done
}

# Runs the chosen steps, and then gives the failed ones their second try.
run_steps() {
  local lane step
  take_steps "${alone[@]}"
  for ((lane = 0; lane < lanes; lane++)); do in_background take_steps "${systems[@]}" "${computing[@]}"; done
  in_background take_steps "${computing[@]}"
  wait_for_background

  for step in "${alone[@]}" "${systems[@]}"; do repeat_if_allowed "$step"; done
  # Of the steps that only compute, a stall can fail just those with test files, by a time-out.
  for step in "${computing[@]}"; do
    if [[ -e $work/${step%% *}.passed ]]; then repeat_if_allowed "$step"; fi
  done
}

# Runs a step, and then prints its log in one piece.
run_step() {
  local name command code=0 result=ok wall user system TIMEFORMAT='%0R %0U %0S'
  read -r name command <<<"$1"
  local -x PASSED_FILES="$work/${name%-again}.passed"
  flock "$work" echo "== $name begins at $SECONDS s"
  { time { (eval "$command") >"$work/$name.log" 2>&1; }; } 2>"$work/$name.time" || code=$?
  # A test that did not run is as bad as one that failed, and no stall explains it.
  if grep -q '^skipped: ' "$work/$name.log"; then code=2; fi
  if grep -q '^not checked: ' "$work/$name.log"; then result=UNCHECKED; fi
  if ((code != 0)); then result=FAILED; fi
  if ((code == 1)); then touch "$work/$name.may-repeat"; fi
  read -r wall user system < <(tail -n 1 "$work/$name.time")
  echo "$name $result $wall $((user + system))" >>"$work/results"
  record_step "$name" "$result"
  {
    flock 9
    printf '\n== %s: %s\n' "$name" "$command"
    cat "$work/$name.log"
    printf '== %s: %s, %s s, %s s of CPU\n\n' "$name" "$result" "$wall" "$((user + system))"
  } 9<"$work"
}

# Runs these steps in order, except those that another lane has taken.
take_steps() {
  local step
  for step; do
    if mkdir "$work/${step%% *}.taken" 2>/dev/null; then run_step "$step"; fi
  done
}

# Runs a command with its temporary files in memory, where there is room and programs may run. Steps that share a disk
# wait for each other's syncs.
in_memory() (
  local needed_kib=4000000 free_kib
  free_kib=$(df -k --output=avail /dev/shm 2>/dev/null | tail -n 1) || true
  if ((free_kib < needed_kib)) || grep -q ' /dev/shm .*noexec' /proc/mounts; then exec "$@"; fi
  TMPDIR=$(mktemp -d /dev/shm/XXXX) || exit
  trap 'rm -rf "$TMPDIR"' EXIT
  chmod 1777 "$TMPDIR" # Some servers give up root.
  export TMPDIR
  "$@"
)

in_background() {
  set -m # It gets a process group, so that it can be stopped as a whole.
  "$@" &
  set +m
  background+=($!)
}

wait_for_background() {
  local group
  for group in "${background[@]}"; do
    wait "$group" || echo "lane FAILED 0 0" >>"$work/results"
  done
  background=()
}

side_by_side() {
  local step
  for step; do in_background run_step "$step"; done
  wait_for_background
}

has_failed() {
  grep -q "^$1 FAILED " "$work/results"
}

# A machine can stall for seconds, so a step that exited with 1 runs once more, without its files that have passed. Tests
# and trials exit with another code after a SafetyViolation, such as a lost bet.
repeat_if_allowed() {
  local name command
  read -r name command <<<"$1"
  [[ -e $work/$name.may-repeat ]] || return 0
  run_step "$name-again $command"
  has_failed "$name-again" || sed -i "s/^$name FAILED /$name UNSTEADY /" "$work/results"
}

# Prints the errors that a step has named. If it has named none, its last words have to do.
say_why() {
  grep -E -m10 '^(no second try|first error|skipped|not checked): ' "$work/$1.log" || grep -v '^ *at ' "$work/$1.log" | tail -n 12
}

# Prints the table of steps and the count of tests, and exits. A step's CPU time lacks the processes whose parents were
# killed, so the machine's total stands below.
finish() {
  local name result passed=0 failed=0 passed_here failed_here
  sort -k4,4nr "$work/results" | awk -v whole="$SECONDS" -v cores="$cores_before $(core_seconds)" '
    { name[NR] = $1; result[NR] = $2; wall[NR] = $3; cpu[NR] = $4; all += $4 }
    function share(part, total) { return total > 0 ? 100 * part / total : 0 }
    END {
      printf "%-22s %-9s %7s %7s %7s %7s\n", "step", "result", "wall s", "of run", "CPU s", "of CPU"
      for (n = 1; n <= NR; n++)
        printf "%-22s %-9s %7d %5.0f %% %7d %5.0f %%\n", name[n], result[n], wall[n], share(wall[n], whole), cpu[n], share(cpu[n], all)
      split(cores, at); busy = at[3] - at[1]; idle = at[4] - at[2]
      printf "The run took %.1f minutes. The cores were busy for %d s (%.0f %%), of which the steps account for %d s.\n", whole / 60, busy, share(busy, busy + idle), all
    }'
  if [[ -n ${limit_minutes-} ]] && ((SECONDS > 60 * limit_minutes)); then
    echo "The gate took more than its $limit_minutes minutes. Unless the machine was busy, move something to --all."
  fi
  while read -r name result _; do
    if [[ $result != ok && $result != earlier ]]; then
      echo "$result: $name"
      say_why "$name" | cut -c1-400 | sed 's/^/  /' || true
    fi
    [[ $name == *-again ]] && continue
    read -r passed_here failed_here < <(
      sed -nE 's/^([0-9]+) passed, ([0-9]+) failed$/\1 \2/p' "$work/$name.log" 2>/dev/null | tail -n 1 | grep . || echo 0 0
    )
    passed=$((passed + passed_here))
    if [[ $result == UNSTEADY ]]; then passed=$((passed + failed_here)); fi
    # A step that failed outside the tests counts as one failure.
    if [[ $result == FAILED ]]; then failed=$((failed + (failed_here > 0 ? failed_here : 1))); fi
  done <"$work/results"
  echo "$passed passed, $failed failed"
  exit $((failed > 0))
}

# How .ci/run runs, times and judges its steps. A step is one string: a name, spaces, and a command.

work=$(mktemp -d)
background=()
trap 'for group in "${background[@]}"; do kill -- "-$group" 2>/dev/null || true; done; rm -rf "$work"' EXIT

# Prints the seconds in which the machine's cores have been busy, and those in which they have been idle.
core_seconds() {
  awk -v ticks="$(getconf CLK_TCK)" '$1 == "cpu" { print int(($2 + $3 + $4 + $7 + $8) / ticks), int(($5 + $6) / ticks) }' /proc/stat
}
cores_before=$(core_seconds)

# Takes the script's arguments. A step that is not chosen counts as taken.
choose_steps() {
  local all=("${alone[@]}" "${systems[@]}" "${computing[@]}") name
  local names=("${all[@]%% *}")
  case "${1-}" in
    --list) printf '%s\n' "${all[@]}" && exit ;;
    --help) sed -n '2,/^set /s/^# \?//p' .ci/run && exit ;;
  esac
  for name; do
    [[ " ${names[*]} " == *" $name "* ]] && continue
    echo "There is no step \"$name\". The steps are: ${names[*]}" >&2
    exit 2
  done
  for name in "${names[@]}"; do
    (($# == 0)) || [[ " $* " == *" $name "* ]] || mkdir "$work/$name.taken"
  done
}

# Runs a step, and then prints its log in one piece.
run_step() {
  local name command result=ok wall user system TIMEFORMAT='%0R %0U %0S'
  read -r name command <<<"$1"
  flock "$work" echo "== $name begins at $SECONDS s"
  { time { (eval "$command") >"$work/$name.log" 2>&1; }; } 2>"$work/$name.time" || result=FAILED
  # A test that did not run is as bad as one that failed.
  if grep -q '^skipped: ' "$work/$name.log"; then result=FAILED; fi
  read -r wall user system < <(tail -n 1 "$work/$name.time")
  echo "$name $result $wall $((user + system))" >>"$work/results"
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

# Sharing two cores can stall a process for seconds. Up to three test files whose only failures were time-outs must then
# pass alone, and the log shows both runs. A wrong balance, digest or answer gets no second run, and neither does a trial.
repeat_if_timed_out() {
  local name command files
  read -r name command <<<"$1"
  has_failed "$name" && [[ $command =~ ^.*--project\ [a-z]+ ]] || return 0
  command=${BASH_REMATCH[0]}
  mapfile -t files < <(sed -n 's/^only timed out: //p' "$work/$name.log" | sort -u)
  if ((${#files[@]} == 0 || ${#files[@]} > 3)) || grep -q 'Unhandled Error' "$work/$name.log"; then return; fi
  run_step "$name-again $command ${files[*]@Q}"
  if has_failed "$name-again"; then return; fi
  echo "UNSTEADY, timed out next to other work and passed alone: ${files[*]}"
  sed -i "s/^$name FAILED /$name UNSTEADY /" "$work/results"
}

# Names each failed or skipped test of a step, with the first line of its error and its place. Without one, the step's
# last words have to do.
say_why() {
  grep -E -A1 -m10 --no-group-separator '^ FAIL |^ ❯ [^ ]+\.test\.ts:|^skipped: |Unhandled (Rejection|Error) ' "$work/$1.log" ||
    tail -n 8 "$work/$1.log"
}

# Prints the table of steps and the count of tests, and exits. A step's CPU time lacks the processes whose parents were
# killed, so the machine's total stands below.
finish() {
  local name result passed=0 failed=0 passed_here failed_here
  sort -k4,4nr "$work/results" | awk -v whole="$SECONDS" -v cores="$cores_before $(core_seconds)" '
    { name[NR] = $1; result[NR] = $2; wall[NR] = $3; cpu[NR] = $4; all += $4 }
    function share(part, total) { return total > 0 ? 100 * part / total : 0 }
    END {
      printf "%-22s %-8s %7s %7s %7s %7s\n", "step", "result", "wall s", "of run", "CPU s", "of CPU"
      for (n = 1; n <= NR; n++)
        printf "%-22s %-8s %7d %5.0f %% %7d %5.0f %%\n", name[n], result[n], wall[n], share(wall[n], whole), cpu[n], share(cpu[n], all)
      split(cores, at); busy = at[3] - at[1]; idle = at[4] - at[2]
      printf "The run took %.1f minutes. The cores were busy for %d s (%.0f %%), of which the steps account for %d s.\n", whole / 60, busy, share(busy, busy + idle), all
    }'
  while read -r name result _; do
    [[ $name == *-again ]] && continue
    if [[ $result == FAILED ]]; then say_why "$name" | cut -c1-200 || true; fi
    read -r passed_here failed_here < <(
      sed -nE 's/^([0-9]+) passed, ([0-9]+) failed$/\1 \2/p' "$work/$name.log" 2>/dev/null | tail -n 1 | grep . || echo 0 0
    )
    passed=$((passed + passed_here))
    # A step that failed outside the tests counts as one failure.
    if [[ $result == FAILED ]]; then failed=$((failed + (failed_here > 0 ? failed_here : 1))); fi
  done <"$work/results"
  echo "$passed passed, $failed failed"
  exit $((failed > 0))
}

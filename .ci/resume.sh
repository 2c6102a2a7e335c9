# Records the steps that have passed on a commit, so that `--all --resume` can continue an interrupted run.

# Prints the commit, unless the working tree differs from it.
clean_commit() {
  local changes
  changes=$(git --no-optional-locks status --porcelain 2>/dev/null) && [[ -z $changes ]] && git rev-parse HEAD
}

# Sets the folder of this commit's records, and deletes those of other commits.
open_records() {
  commit=$(clean_commit) || return 0
  records="$(git rev-parse --absolute-git-dir)/ci-steps/$commit"
  mkdir -p "$records"
  find "${records%/*}" -mindepth 1 -maxdepth 1 ! -name "$commit" -exec rm -rf {} +
}

# Takes a step's name and result. A step that fails, or passes only its second try, runs again after a resume.
record_step() {
  [[ -n ${records-} ]] || return 0
  rm -f "$records/$1"
  if [[ $2 == ok && $(clean_commit) == "$commit" ]]; then cp "$work/$1.log" "$records/$1" || true; fi
}

# Marks those of the named steps as done that have passed on this commit.
resume_steps() {
  local name taken=()
  if [[ -z ${records-} ]]; then
    echo "--resume needs a working tree without changes. Commit them, or leave the option out." >&2
    exit 2
  fi
  for name; do
    [[ -e $records/$name ]] || continue
    mkdir "$work/$name.taken"
    cp "$records/$name" "$work/$name.log"
    echo "$name earlier 0 0" >>"$work/results"
    taken+=("$name")
  done
  echo "Taken from an earlier run on ${commit:0:8}: ${taken[*]:-no step}"
}

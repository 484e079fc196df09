# A cache of folders. Each is named after all that went into it, so a change of an input makes a new folder.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/cluster-api-on-kafka/node-image

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 1
}

say() {
  printf '%s\n' "$1" >&2
}

# require PROGRAM ADVICE
require() {
  command -v "$1" >/dev/null || fail "There is no $1 on the PATH. $2"
}

sha256() {
  openssl dgst -sha256 -r | cut -c 1-64
}

# Prints a digest of the names and contents of the given files and folders of the recipe.
digest_of_recipe() {
  (cd "$recipe" && find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256)
}

# cached NAME INPUTS COMMAND...: prints the folder. If it is missing, COMMAND first fills it as its working directory.
# A folder appears whole or not at all, and builds that run side by side wait for each other.
cached() {
  local name=$1 folder
  folder=$cache/$name-$(printf '%s' "$2" | sha256 | cut -c 1-12)
  shift 2
  mkdir -p "$cache"
  if [ ! -d "$folder" ]; then
    (
      flock 9
      [ ! -d "$folder" ] || exit 0
      rm -rf "$folder.draft"
      mkdir "$folder.draft"
      cd "$folder.draft"
      "$@" >&2 9>&-
      mv "$folder.draft" "$folder"
    ) 9>"$folder.lock"
  fi
  touch "$folder"
  printf '%s\n' "$folder"
}

# Layers are large, and a build can make them again without the network.
remove_unused_layers() {
  find "$cache" -mindepth 1 -maxdepth 1 -name 'layer-*' -mtime +14 -exec rm -rf {} +
}

# logged WHAT COMMAND...: shows the command's output only if it fails.
logged() {
  local what=$1 output
  shift
  say "$what"
  output=$("$@" 2>&1) || {
    tail -n 15 <<<"$output" >&2
    fail "$what failed. The lines above say why. This step needs the network once; its result stays in $cache."
  }
}

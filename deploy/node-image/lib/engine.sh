# Loads images by the Docker Engine API.

find_engine() {
  require curl "Install the package curl."
  local socket
  case ${DOCKER_HOST:-} in
    unix://*) engine_socket=${DOCKER_HOST#unix://} ;;
    '')
      for socket in /var/run/docker.sock /run/podman/podman.sock; do
        if [ -S "$socket" ]; then engine_socket=${engine_socket:-$socket}; fi
      done
      [ -n "${engine_socket:-}" ] ||
        fail "No container engine runs here. Install Docker or Podman, set DOCKER_HOST, or give --output FILE." ;;
    *) fail "DOCKER_HOST is $DOCKER_HOST, and this command needs a unix:// socket. Give --output FILE, then: docker load --input FILE" ;;
  esac
  call_engine /_ping --max-time 30 --fail >/dev/null ||
    fail "The container engine at $engine_socket does not answer. Start it, or give --output FILE."
}

call_engine() {
  local path=$1
  shift
  curl --silent --noproxy '*' --unix-socket "$engine_socket" "$@" "http://localhost$path"
}

# engine_has NAME ID
engine_has() {
  [[ $(call_engine "/images/$1/json") == *"\"Id\":\"sha256:$2\""* ]]
}

# Loads the archive in the working directory, which has one image, unless the engine has that image.
load_archive() {
  local name id answer
  read -r name id <names
  if engine_has "$name" "$id"; then
    printf '%s is up to date\n' "$name"
    return
  fi
  answer=$(write_archive | call_engine '/images/load?quiet=1' --show-error --request POST \
    --header 'Content-Type: application/x-tar' --upload-file - 2>&1) || true
  engine_has "$name" "$id" || fail "The container engine did not load $name: $answer"
  printf '%s is loaded\n' "$name"
}

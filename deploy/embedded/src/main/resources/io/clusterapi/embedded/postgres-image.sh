# Arguments: the folder of the programs, words that make us an ordinary user, then the server's own.
set -eu
programs=$1
ordinary=$2
shift 2
umask 077
data=${PGDATA:-/var/lib/postgresql/data}
user=${POSTGRES_USER:-postgres}
if [ ! -s "$data/PG_VERSION" ]; then
  if [ -n "${POSTGRES_PASSWORD_FILE:-}" ]; then
    password=$(cat "$POSTGRES_PASSWORD_FILE")
  else
    password=${POSTGRES_PASSWORD:?'set POSTGRES_PASSWORD or POSTGRES_PASSWORD_FILE for a new database'}
  fi
  mkdir -p "$data"
  # What a start that was killed has left is no database.
  find "$data" -mindepth 1 -delete
  printf '%s\n' "$password" > "$data.password"
  $ordinary "$programs/initdb" --pgdata="$data" --username="$user" --pwfile="$data.password" \
    --auth=scram-sha-256 --encoding=UTF8 --no-locale --no-instructions
  rm "$data.password"
  echo 'host all all all scram-sha-256' >> "$data/pg_hba.conf"
  if [ "${POSTGRES_DB:-$user}" != postgres ]; then
    printf 'CREATE DATABASE "%s"\n' "${POSTGRES_DB:-$user}" | $ordinary "$programs/postgres" --single -D "$data" postgres
  fi
fi
if [ "${1:-}" = postgres ]; then shift; fi
# Names the server of an earlier container, which has ended with it; the number may be anybody's.
rm -f "$data/postmaster.pid"
# Each mount with an fsGroup opens the files to that group, which the server refuses.
chmod 700 "$data"
rm -f "$data.key"
# The server takes its key only from a file that is its user's alone.
for word; do
  shift
  case $word in
    *ssl_key_file=*)
      cp "${word#*=}" "$data.key"
      word=${word%%=*}=$data.key ;;
  esac
  set -- "$@" "$word"
done
exec $ordinary "$programs/postgres" -D "$data" -c unix_socket_directories= -c "listen_addresses=${POSTGRES_LISTEN_ADDRESSES:-localhost}" "$@"

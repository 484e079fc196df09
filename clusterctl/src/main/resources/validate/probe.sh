# Runs in a client Pod. Arguments: the Service's IP address, then that of each server Pod.
# The termination message names the probes that passed, so clusterctl needs no connection to a kubelet.
service=$1
shift

fetch() {
  case $1 in *:*) host="[$1]" ;; *) host=$1 ;; esac
  timeout 5 wget -q -Y off -O - "http://$host:$2"
}
small() { [ "$(fetch "$1" 8080/small)" = "$MARKER" ]; }
large() { [ "$(fetch "$1" 8080/large | wc -c)" -eq 262144 ]; }
service() { [ "$(fetch "$service" 80/small)" = "$MARKER" ]; }
dns() { timeout 5 nslookup "server.$(awk '/^search/ {print $2}' /etc/resolv.conf)" | grep -qwF "$service"; }

# Routes, proxy rules and DNS records may take some seconds to follow a new Pod.
probe() {
  for pause in 0 1 2 4 8; do
    sleep "$pause"
    if "$@"; then
      echo "$*" >>/dev/termination-log
      return 0
    fi
  done
  return 1
}

for program in wget nslookup timeout awk grep wc; do
  command -v "$program" >/dev/null || { echo "the image has no $program"; exit 127; }
done
for server in "$@"; do
  probe small "$server" && probe large "$server" &
done
probe service &
probe dns &
wait

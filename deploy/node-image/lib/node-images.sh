# The images of a node and of a load balancer.

# add_node_image VERSION
add_node_image() {
  local version=$1 programs pods settings
  programs=$(layer "kubernetes-$version" "" install_node_programs "$version")
  pods=$(layer "pod-images-$version" "$debian ${proxy_versions[*]} $(digest_of_recipe pods versions)" install_pod_images "$version")
  settings=$(layer "settings-$version" "$(digest_of_recipe node masked-units)" install_node_settings "$version")
  add_image "localhost/capi/node:v$version" \
    "\"Entrypoint\":[\"/usr/local/bin/entrypoint\"],\"StopSignal\":\"SIGRTMIN+3\",\"Env\":[\"PATH=$image_path\",\"container=docker\"]" \
    "$debian" "$programs" "$pods" "$settings"
}

install_node_programs() {
  local node client
  node=$(conda_package kubernetes-node "$1")
  client=$(conda_package kubernetes-client "$1")
  install -D -t usr/bin "$node/bin/kubeadm" "$node/bin/kubelet" "$client/bin/kubectl"
}

install_node_settings() {
  local units=etc/systemd/system unit pause
  copy_recipe_files node
  pause=$(kubeadm_image "$1" pause)
  sed -i "s|@PAUSE_IMAGE@|$pause|" etc/containerd/config.toml
  printf 'v%s' "$1" >kind/version
  # systemd gives each node an ID of its own.
  : >etc/machine-id
  for unit in $(grep -v '^#' "$recipe/masked-units"); do ln -s /dev/null "$units/$unit"; done
  mkdir -p "$units/multi-user.target.wants" etc/kubernetes/manifests etc/cloud/seed/nocloud var/lib/cloud
  ln -s ../containerd.service ../import-images.service ../kubelet.service "$units/multi-user.target.wants"
  # /var is a volume, and not every engine copies files into a volume of a container that has not started.
  ln -s /etc/cloud/seed var/lib/cloud/seed
}

add_load_balancer_image() {
  local busybox haproxy
  busybox=$(busybox_layer)
  haproxy=$(layer haproxy "$debian $(digest_of_recipe load-balancer)" install_haproxy)
  add_image localhost/capi/haproxy:2.6 \
    '"Entrypoint":["haproxy","-W","-db","-f","/usr/local/etc/haproxy/haproxy.cfg"],"StopSignal":"SIGTERM"' "$busybox" "$haproxy"
}

install_haproxy() {
  copy_recipe_files load-balancer
  install -D -t usr/sbin "$debian/root/usr/sbin/haproxy"
  copy_libraries "$debian/root" "$PWD/usr/sbin/haproxy"
}

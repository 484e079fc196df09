# The images that a node has without pulling. Their names are those that kubeadm expects.

busybox_layer() {
  layer busybox "$debian $(digest_of_recipe pods/busybox)" install_busybox
}

# With the C library: conda-forge's programs need its loader.
install_busybox() {
  local libraries=usr/lib/x86_64-linux-gnu applet folder
  copy_recipe_files pods/busybox
  mkdir -p usr/bin usr/sbin usr/lib64 usr/local/bin "$libraries" root
  mkdir -m 1777 tmp
  for folder in bin sbin lib lib64; do ln -s "usr/$folder" "$folder"; done
  cp "$debian/root/usr/bin/busybox" usr/bin
  for applet in $(usr/bin/busybox --list); do
    [ "$applet" = busybox ] || ln -s busybox "usr/bin/$applet"
  done
  cp -L "$debian/root/$libraries/"{ld-linux-x86-64.so.2,libc.so.6,libdl.so.2,libm.so.6,libpthread.so.0,libresolv.so.2,librt.so.1} "$libraries"
  ln -s "/$libraries/ld-linux-x86-64.so.2" usr/lib64/
}

iptables_layer() {
  layer iptables "$debian" install_iptables
}

install_iptables() {
  local name libraries=usr/lib/x86_64-linux-gnu
  install -D -t usr/sbin "$debian/root/usr/sbin/xtables-nft-multi"
  for name in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "usr/sbin/$name"; done
  copy_libraries "$debian/root" "$PWD/usr/sbin/xtables-nft-multi"
  cp -a "$debian/root/$libraries/xtables" "$libraries"
}

# program_layer FILE: the program in /usr/local/bin. If pods/ has a wrapper for it, the wrapper takes that place.
program_layer() {
  local name=${1##*/}
  if [ -d "$recipe/pods/$name" ]; then
    layer "$name" "$1 $(digest_of_recipe "pods/$name")" install_wrapped_program "$1"
  else
    layer "$name" "$1" install -D -t usr/local/bin "$1"
  fi
}

install_wrapped_program() {
  copy_recipe_files "pods/${1##*/}"
  install -D -t usr/libexec "$1"
}

# kubeadm_image VERSION COMPONENT. With a version, kubeadm looks nothing up.
kubeadm_image() {
  local node
  node=$(conda_package kubernetes-node "$1")
  "$node/bin/kubeadm" config images list --kubernetes-version "v$1" 2>/dev/null | grep "/$2:" ||
    fail "kubeadm $1 names no image of $2."
}

# add_program_image NAME FILE [LAYER...]
add_program_image() {
  local name=$1 file=$2 program
  shift 2
  program=$(program_layer "$file")
  add_image "$name" "\"Entrypoint\":[\"/usr/local/bin/${file##*/}\"]" "$busybox" "$@" "$program"
}

# install_pod_images VERSION: writes kind/images/kubernetes.tar.
install_pod_images() {
  local version=$1 busybox iptables folder name other extra
  busybox=$(busybox_layer)
  iptables=$(iptables_layer)
  mkdir -p archive kind/images
  cd archive

  folder=$(conda_package kubernetes-server "$version")
  for extra in kube-apiserver kube-controller-manager kube-scheduler; do
    name=$(kubeadm_image "$version" "$extra")
    add_program_image "$name" "$folder/bin/$extra"
  done

  # An upgrade changes kube-proxy on the old nodes too.
  name=$(kubeadm_image "$version" kube-proxy)
  for other in $(printf '%s\n' "$version" "${proxy_versions[@]}" | sort -u); do
    folder=$(conda_package kubernetes-node "$other")
    add_program_image "${name%:*}:v$other" "$folder/bin/kube-proxy" "$iptables"
  done

  folder=$(etcd_programs)
  extra=$(program_layer "$folder/usr/bin/etcdctl")
  name=$(kubeadm_image "$version" etcd)
  add_program_image "$name" "$folder/usr/bin/etcd" "$extra"

  # The same holds for CoreDNS. Its names share one layer.
  folder=$(conda_package coredns "$coredns_version")
  for name in $(for other in "$version" "${proxy_versions[@]}"; do kubeadm_image "$other" coredns; done | sort -u); do
    add_program_image "$name" "$folder/bin/coredns"
  done

  name=$(kubeadm_image "$version" pause)
  add_image "$name" '"Entrypoint":["sleep","2147483647"],"User":"65535:65535"' "$busybox"
  add_image busybox:1.35.0 '"Cmd":["sh"]' "$busybox"
  extra=$(layer add-ons "$(digest_of_recipe pods/add-ons)" copy_recipe_files pods/add-ons)
  add_image localhost/capi/add-ons:1 '"Cmd":["sh"]' "$busybox" "$iptables" "$extra"

  write_archive >../kind/images/kubernetes.tar
  cd ..
  rm -rf archive
}
